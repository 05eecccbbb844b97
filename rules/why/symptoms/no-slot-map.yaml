title: The client can't get a usable slot map
kind: library
candidates:
  - not-a-cluster
  - permission-missing
  - max-clients
  - slots-uncovered
  - no-address
  - protected-mode
  - loading
  - other-servers
examples:
  - Cluster mode is not enabled on this node
