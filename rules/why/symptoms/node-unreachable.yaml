title: The client can't connect to the nodes in its slot map
kind: library
symptom_of: [connections, responses]
candidates:
  - master-down
  - announced-address
  - announced-name
  - no-address
  - certificate-name
  - slots-uncovered
  - node-frozen
  - max-clients
  - password-differs
  - ipv6-address
  - application-network
  - stale-map
  - recent-failover
  - idle-timeout
examples:
  - Can't communicate with any node in the cluster
