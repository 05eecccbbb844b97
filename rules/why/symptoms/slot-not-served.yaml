title: A slot is not served by any master
kind: server
texts: [CLUSTERDOWN Hash slot not served, hash slot not served, not all 16384 slots are covered]
words: [slots not covered, 槽未分配]
symptom_of: [slot_owners]
candidates: [slots-uncovered, master-down, views-disagree, bus-broken, stale-map, two-clusters, other-servers]
settings: [cluster-require-full-coverage]
examples:
  - CLUSTERDOWN Hash slot not served
  - "[ERR] Not all 16384 slots are covered by nodes."
