title: The cluster client can't read the slot map from any seed node
kind: library
words: [can't start, cannot start, 无法启动]
symptom_of: [connections, responses]
candidates:
  - seed-down
  - seed-name
  - seed-unreachable
  - not-a-cluster
  - slots-uncovered
  - max-clients
  - protected-mode
  - node-frozen
  - proxy-protocol
  - wrong-port
  - permission-missing
  - user-missing
  - wrong-password
  - password-not-set
  - no-password
  - client-certificate
  - plain-to-tls
  - certificate-name
  - announced-address
  - announced-name
  - no-address
  - tls-to-plain
  - two-clusters
  - application-network
  - other-servers
examples:
  - Couldn't map cluster keyspace using any provided seed
