title: The client can't connect to a node
kind: library
texts: ["could not connect to Redis at {address}", "could not connect to Valkey at {address}"]
words: [can't connect, cannot connect, unable to connect, 连不上, 无法连接, 连接失败]
tells:
  - "connecting to {address}"
  - "connect to {address}"
  - "connection to {address}"
  - "Redis at {address}"
  - "Redis on {address}"
  - "server at {address}"
  - "[tcp:{address}]"
  - "dial tcp {address}"
  - "ECONNREFUSED {address}"
  - "ETIMEDOUT {address}"
  - "refused: {address}"
  - "further information: {address}"
  - "timed out: {address}"
  - "ms: {address}"
symptom_of: [connections, responses]
candidates:
  - seed-down
  - seed-name
  - seed-unreachable
  - master-down
  - announced-address
  - announced-name
  - no-address
  - max-clients
  - protected-mode
  - node-frozen
  - proxy-protocol
  - user-missing
  - wrong-password
  - password-not-set
  - no-password
  - certificate-name
  - client-certificate
  - plain-to-tls
  - tls-to-plain
  - application-network
  - stale-map
  - other-servers
examples:
  - Unable to connect to Redis
