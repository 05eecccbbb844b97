title: The client is redirected to a node that is not in its slot map
kind: library
symptom_of: [agreement]
candidates: [stale-map, announced-address, views-disagree, no-address]
examples:
  - "Connection to 10.0.0.14:7000 not allowed. This connection point is not known in the cluster view"
