title: The client gives up after too many redirects or attempts
kind: library
texts:
  - too many cluster redirections
  - too many redirections
  - "too many cluster redirections ... MOVED {slot} {address}"
symptom_of: [routing, slot_owners]
candidates:
  - master-down
  - announced-address
  - announced-name
  - no-address
  - views-disagree
  - slot-open
  - slots-uncovered
  - node-frozen
  - node-pauses
  - application-network
  - recent-failover
  - stale-map
  - retry-at-random-node
settings: [cluster-node-timeout]
ping: 4500ms
examples:
  - Too many Cluster redirections?
  - "Too many Cluster redirections. Last error: ReplyError: MOVED 12182 10.0.0.12:7000"
