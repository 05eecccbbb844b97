title: The client is redirected to another node (MOVED, ASK)
kind: server
texts:
  - "MOVED {slot} {address}"
  - "MOVED {slot}"
  - "ASK {slot} {address}"
  - "REDIRECT {address}"
  - "Redirected to slot [{slot}] located at {address}"
  - "signalled by the server: {slot}"
words: [MOVED, ASK, 重定向]
symptom_of: [routing]
candidates:
  - redirect-not-followed
  - readonly-per-connection
  - replica-redirects
  - views-disagree
  - slot-open
  - retry-at-random-node
  - master-down
  - no-address
  - announced-address
  - stale-map
  - other-servers
ping: 2500ms
examples:
  - "MOVED 4021 10.0.0.12:7000"
  - "[set] ASK 8579 10.77.*.**:6379,"
