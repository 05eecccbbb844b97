title: Failovers happen although no master is down
kind: complaint
words: [failovers, random failover, unexpected failover, flapping, 频繁切换, 频繁故障转移]
symptom_of: [speed, network]
candidates: [node-timeout-short, slow-command, node-pauses, sentinel-impatient, bus-broken,
  recent-restart, network-slow]
settings: [cluster-node-timeout]
ping: 4500ms
examples:
  - frequent failovers
