tests:
  - name: the name does not resolve
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:1", purpose: redirect, layer: name, result: unresolvable, source: x, text: t }
      probe: [{ kind: announced-address, node: "h:1", target: "redis-1.nowhere:1", result: unresolvable }]
    expect: [{ node: "h:1", name: "redis-1.nowhere:1", severity: null }]
  - name: the names of the other nodes resolve
    given:
      broken_connection: [{ origin: rcdoctor, target: "h:1", purpose: redirect, layer: name, result: unresolvable }]
      probe:
        - { kind: announced-address, node: "h:1", target: "redis-1.nowhere:1", result: unresolvable }
        - { kind: announced-address, node: "h:2", target: "redis-2.example:1", result: same_node }
    expect: [{ node: "h:1", severity: error, client_effect: wrong_address }]
  - name: another node answers there
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:1", purpose: redirect, layer: address, result: other_node, source: x, text: t }
      probe: [{ kind: announced-address, node: "h:1", target: "i:1", result: other_node }]
    expect: []
  - name: one node has the name in cluster-announce-ip, the other in cluster-announce-hostname
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:1", purpose: redirect, layer: name }
        - { origin: rcdoctor, target: "h:2", purpose: redirect, layer: name }
      probe:
        - { kind: announced-address, node: "h:1", target: "db:1", result: unresolvable }
        - { kind: announced-address, node: "h:2", target: "db:2", result: unresolvable }
      config:
        - { node: "h:1", name: cluster-announce-ip, value: db }
        - { node: "h:2", name: cluster-announce-ip, value: 10.0.0.2 }
        - { node: "h:2", name: cluster-announce-hostname, value: db }
    expect:
      - { node: "h:1", name: "db:1", setting: cluster-announce-ip }
      - { node: "h:2", name: "db:2", setting: cluster-announce-hostname }
  - name: in a log
    given: { reported_fault: [{ node: a, kind: name-unresolved, peer: "kv:1" }, { node: b, kind: exits }] }
    expect: [{ name: kv }]
