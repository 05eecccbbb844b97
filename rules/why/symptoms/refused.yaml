title: The connection is refused
kind: system
texts:
  - connection refused
  - ECONNREFUSED
  - actively refused it
  - ConnectionRefusedError
  - 拒绝连接
  - 积极拒绝
  - "sorry, can't connect to node {address}"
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
symptom_of: [address, process]
candidates:
  - seed-down
  - master-down
  - announced-address
  - replica-down
  - application-network
  - stale-map
  - other-servers
  - recent-restart
settings: [bind]
examples:
  - "Error 111 connecting to 10.0.0.12:7000. Connection refused."
