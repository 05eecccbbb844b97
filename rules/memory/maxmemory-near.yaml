title: A node is close to its maxmemory limit
severity: warning
basis: observation
key: [node]
subjects: [node]
topics: [OOM, EXECABORT, maxmemory, maxmemory-policy]
confirm: 2s
optional: [counter]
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
  SELECT m.node AS node, m.used_bytes AS used_bytes, m.limit_bytes AS limit_bytes, m.policy AS policy,
    (m.used_bytes - COALESCE(m.evictable_overhead_bytes, 0)) * 100 / m.limit_bytes AS percent,
    IIF(m.used_bytes - COALESCE(m.evictable_overhead_bytes, 0) >= m.limit_bytes OR c.node IS NOT NULL, 'error', NULL)
      AS severity,
    IIF(w.bytes BETWEEN m.limit_bytes + 1 AND w.most, w.bytes, NULL) AS new_maxmemory
  FROM memory AS m
  JOIN node AS n ON n.node = m.node AND n.role IS NOT 'replica'
  LEFT JOIN (SELECT s.node AS node, SUM(s.expires) AS expires FROM keyspace AS s GROUP BY s.node) AS k
    ON k.node = m.node
  LEFT JOIN raised AS w ON w.node = m.node
  -- A full node falls just below its limit when the rejected clients disconnect.
  LEFT JOIN counter AS c ON c.node = m.node AND c.name = 'errorstat_OOM' AND c.trend IN ('growing', 'recent')
  WHERE m.limit_bytes > 0 AND (m.used_bytes - COALESCE(m.evictable_overhead_bytes, 0)) * 10 > m.limit_bytes * 9
    -- A node that has keys to evict is expected to be full.
    AND (m.policy = 'noeviction' OR m.policy LIKE 'volatile%' AND k.expires = 0)
message: "{node:node} uses {percent}% of its maxmemory ({used_bytes:bytes} of {limit_bytes:bytes}, policy {policy})"
impact: "The node has no keys that it may evict, so it rejects writes with OOM at the limit."
explain: |
  maxmemory limits the data plus all overhead and client buffers. What happens at the limit depends on the policy:
  noeviction refuses writes, volatile policies evict keys that would expire anyway, and allkeys policies evict any key.
  In a cluster one shard is often full long before the others. Migrating some of its slots frees memory immediately.
  To check manually: compare used_memory and maxmemory in INFO memory of each master.
symptom_of: [memory]
evidence:
  - { node: node, info: used_memory }
  - { node: node, config: maxmemory }
  - { node: node, config: maxmemory-policy }
  - { node: node, info: errorstat_OOM }
falsepositives:
  - "A dataset that no longer grows."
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
      - text: See which keys use the memory.
        rcdoctor: keys {node}
