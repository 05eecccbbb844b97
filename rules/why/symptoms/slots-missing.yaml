title: The client finds no master for some slots
kind: library
symptom_of: [slot_owners]
candidates:
  - slots-uncovered
  - master-down
  - stale-map
  - announced-address
  - no-address
  - views-disagree
  - not-a-cluster
  - two-clusters
  - application-network
examples:
  - All slots are not covered after query all startup_nodes. 16383 of 16384 covered...
