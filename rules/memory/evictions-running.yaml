title: A node is evicting keys to free memory
severity: notice
basis: observation
data_loss: true
key: [node]
subjects: [node]
topics: [OOM, EXECABORT, maxmemory, maxmemory-policy]
confirm: 2s
sql: |
  SELECT m.node AS node, m.policy AS policy, r.per_second AS rate
  FROM memory AS m
  JOIN rate AS r ON r.node = m.node AND r.name = 'evicted_keys' AND r.difference > 0
  LEFT JOIN rate AS h ON h.node = m.node AND h.name = 'keyspace_hits'
  LEFT JOIN rate AS s ON s.node = m.node AND s.name = 'keyspace_misses'
  -- An allkeys policy shows that the node is a cache, so its evictions are of interest only if most reads miss.
  WHERE m.policy NOT LIKE 'allkeys%' OR r.per_second >= 10 AND s.difference > h.difference
message: "{node:node} evicts {rate:plural(key)} per second under the policy {policy}"
impact: Evictions are normal in a cache. If the node also holds sessions or locks, they can disappear early.
explain: |
  At maxmemory the server evicts keys before it runs a command. That is normal for a cache. With a volatile policy only
  keys with a TTL are evicted, such as sessions and locks. They disappear early, with no error.
  To check manually: read evicted_keys in INFO stats twice, and compare keyspace_hits with keyspace_misses.
symptom_of: [memory]
evidence:
  - { node: node, info: evicted_keys }
  - { node: node, config: maxmemory }
  - { node: node, config: maxmemory-policy }
  - { node: node, info: keyspace_hits }
  - { node: node, info: keyspace_misses }
falsepositives:
  - "A cache that is meant to be full."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: If the evicted keys are needed and the hosts have memory to spare, raise maxmemory on the master and its
          replicas. Replace NEW_VALUE with a value above the used memory.
        on: node.shard
        set: maxmemory {NEW_VALUE}
      - text: To reduce memory use, find the keys that use the most.
        rcdoctor: keys {node}
