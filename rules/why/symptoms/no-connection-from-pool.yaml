title: The client can't get a connection from its pool
kind: library
words: [pool, 连接池]
ping: 3s
measure: load
symptom_of: [speed, responses, connections, timely_replies]
candidates:
  - seed-down
  - master-down
  - announced-address
  - connections-leak
  - connections-held
  - max-clients
  - node-frozen
  - script-busy
  - stalling-command
  - expiry-stalls
  - eviction-stalls
  - fork-stalls
  - fsync-stalls
  - cpu-limit
  - saturated
  - slow-command
  - wrong-password
  - password-not-set
  - no-password
  - pool-exhausted
  - application-network
examples:
  - Could not get a resource from the pool
