title: Commands are slow
kind: complaint
words:
  [latency, slowly, high cpu, hangs, hot key, hot keys, hotkey, hotkeys, hot slot, hot shard, hot node,
  慢, 延迟高, 卡顿, 热点, 热 key]
symptom_of: [speed, network]
candidates:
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
  - overloaded
  - network-slow
  - machine-memory
  - client-busy
  - pool-exhausted
measure: load
examples:
  - redis is slow
  - 集群很慢
