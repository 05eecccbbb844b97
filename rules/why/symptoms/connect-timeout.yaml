title: A connection attempt times out
kind: system
texts:
  - connection timed out
  - connect timed out
  - ETIMEDOUT
  - ECONNTIMEOUT
  - no route to host
  - EHOSTUNREACH
  - network is unreachable
  - ENETUNREACH
  - dial tcp ... i/o timeout
  - ConnectTimeoutException
  - 连接超时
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
  - seed-unreachable
  - announced-address
  - master-down
  - node-frozen
  - tls-to-plain
  - application-network
  - proxy-protocol
  - stale-map
  - other-servers
  - idle-dropped
  - overloaded
examples:
  - "dial tcp 172.18.0.3:6379: i/o timeout"
