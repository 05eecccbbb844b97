title: A node is evicting keys to free memory
severity: warning
data_loss: true
key: [node]
subjects: [node]
topics: [OOM, EXECABORT, maxmemory, maxmemory-policy]
confirm: 2s
sql: |
  WITH need AS (SELECT y.*, MAX(y.used_bytes * 3 / 2, y.limit_bytes, 67108864) AS bytes FROM memory AS y),
  -- Compute the highest maxmemory that is safe to suggest. The servers on a host or in a container should together use
  -- at most 75% of the memory, even after all of them have grown.
  room AS (
    SELECT COALESCE(b.master, y.node) AS master, y.bytes AS bytes,
      MIN(y.host_bytes * 3 / 4 + y.bytes - SUM(y.bytes) OVER (PARTITION BY COALESCE(k.machine, l.machine, y.node)),
        COALESCE(p.cgroup_limit_bytes, k.memory_limit, y.host_bytes) * 3 / 4) AS most
    FROM need AS y LEFT JOIN member AS b ON b.node = y.node LEFT JOIN placement AS l ON l.node = y.node
    LEFT JOIN host_process AS p ON p.node = y.node LEFT JOIN pod AS k ON k.node = y.node
  ),
  raised AS (SELECT o.master AS node, MAX(o.bytes) AS bytes, MIN(o.most) AS most FROM room AS o GROUP BY o.master)
  SELECT m.node AS node, m.policy AS policy, a.evicted_keys AS evicted, r.per_second AS per_second,
    CAST(COALESCE(r.per_second, 0) AS INTEGER) AS rate, m.limit_bytes AS limit_bytes,
    IIF(d.node IS NULL, 'unknown', 'lower_limit') AS why,
    IIF(w.bytes BETWEEN m.limit_bytes + 1 AND w.most, w.bytes, NULL) AS new_maxmemory
  FROM memory AS m
  JOIN activity AS a ON a.node = m.node
  LEFT JOIN rate AS r ON r.node = m.node AND r.name = 'evicted_keys'
  LEFT JOIN rate AS h ON h.node = m.node AND h.name = 'keyspace_hits'
  LEFT JOIN rate AS s ON s.node = m.node AND s.name = 'keyspace_misses'
  LEFT JOIN config_drift AS d ON d.node = m.node AND d.name = 'maxmemory'
    AND CAST(d.value AS INTEGER) < CAST(d.usual AS INTEGER)
  LEFT JOIN raised AS w ON w.node = m.node
  WHERE r.difference > 0
    -- Evictions are normal in a cache with an allkeys policy. Frequent evictions are a problem only if most reads miss,
    -- or if the node has a lower maxmemory than the other nodes.
    AND (m.policy NOT LIKE 'allkeys%' OR (r.per_second >= 10 AND (s.difference > h.difference OR d.node IS NOT NULL)))
message: "{node:node} evicts {rate:plural(key)} per second under the policy {policy}{why}"
impact: >-
  Evicted keys are lost. If most reads miss, the cache is too small for its workload.
words:
  why: { lower_limit: " because its maxmemory is lower than on the other nodes", unknown: "" }
explain: |
  At maxmemory the server evicts keys before it runs a command. That is normal for a cache. With a volatile policy only
  keys with a TTL are evicted, such as sessions and locks. They disappear early, with no error.
  To check manually: read evicted_keys in INFO stats twice, and compare keyspace_hits with keyspace_misses.
symptom_of: [memory]
breaks: [commands, equal_settings]
explains: [clients/expire-or-evict-spikes, memory/maxmemory-near]
evidence:
  - { node: node, info: evicted_keys }
  - { node: node, config: maxmemory }
  - { node: node, config: maxmemory-policy }
  - { node: node, info: keyspace_hits }
  - { node: node, info: keyspace_misses }
falsepositives:
  - "An intentional cache (an allkeys policy) in which most reads are hits."
  - "Past evictions, since the counter accumulates from startup."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: Raise maxmemory to {new_maxmemory:bytes} on the master and its replicas, provided that their hosts or
          containers have that much memory available.
        on: node.shard
        set: maxmemory {new_maxmemory}
      - text: >-
          Make sure that the hosts of the master and its replicas have memory to spare. Then raise maxmemory, replacing
          NEW_MAXMEMORY with a value above the used memory.
        if: not new_maxmemory
        on: node.shard
        set: maxmemory {NEW_MAXMEMORY}
      - text: Alternatively, move slots to a master with free memory, or add a shard.
        if: [in cluster, not new_maxmemory]
      - text: To reduce memory use, find the keys that use the most.
        rcdoctor: keys {node}
