title: A replica was not promoted
kind: complaint
words: [failover, fail over, not promoted, take over, 故障转移, 没有切换, 不切换, 未切换]
symptom_of: [election, failover, sentinel_failover]
candidates:
  - no-majority
  - no-replica-eligible
  - back-before-timeout
  - node-timeout-long
  - bus-broken
  - sentinel-majority
  - sentinel-no-replica
  - sentinel-stalls
  - replica-login
  - sentinel-trouble
  - nothing-promotes
  - stale-map
settings: [cluster-node-timeout, cluster-replica-validity-factor, cluster-replica-no-failover]
examples:
  - no failover
  - 主节点挂了没有切换
