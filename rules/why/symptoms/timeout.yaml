title: A command times out
kind: system
texts:
  - read timed out
  - command timed out
  - i/o timeout
  - context deadline exceeded
  - SocketTimeoutException
  - "TimeoutError: timed out"
  - request timed out
  - resource temporarily unavailable
words: [timed out, timeouts, time out, TimeoutError, 超时]
tells: ["timed out after {timeout}", "timeout of {timeout}", "->{address}"]
symptom_of: [speed, responses, connections, timely_replies]
candidates:
  - master-down
  - slots-uncovered
  - node-frozen
  - script-busy
  - stalling-command
  - expiry-stalls
  - eviction-stalls
  - fork-stalls
  - fsync-stalls
  - large-replies
  - costly-command
  - connection-flood
  - cpu-limit
  - waiting-stalls
  - saturated
  - connections-leak
  - tryagain-retries
  - slow-command
  - node-pauses
  - announced-address
  - announced-name
  - no-address
  - certificate-name
  - bus-broken
  - overloaded
  - network-slow
  - proxy-protocol
  - stale-map
  - blocking-command
  - client-busy
  - pool-exhausted
  - idle-dropped
  - application-network
  - plain-to-tls
measure: load
examples:
  - "java.net.SocketTimeoutException: Read timed out"
