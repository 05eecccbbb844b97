title: A node has reached maxmemory and rejects writes
severity: critical
basis: observation
client_effect: writes_fail
blocks: [promotion]
key: [node]
subjects: [node]
topics: [OOM, EXECABORT, script_rejected]
optional: [member, counter, log_warning]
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
  raised AS (SELECT o.master AS node, MAX(o.bytes) AS bytes, MIN(o.most) AS most FROM room AS o GROUP BY o.master),
  -- Look for a master without slots, which could take some of the full node's data.
  idle AS (
    SELECT MIN(o.node) AS node FROM member AS o JOIN node AS a ON a.node = o.node AND a.state = 'answered'
    WHERE o.role = 'master' AND o.slot_count = 0 AND o.observers > 1
  )
  SELECT m.node AS node, m.used_bytes - COALESCE(m.evictable_overhead_bytes, 0) AS used_bytes,
    m.limit_bytes AS limit_bytes, m.policy AS policy, COALESCE(e.count, 0) AS refused, i.node AS idle,
    CASE WHEN m.policy = 'noeviction' THEN 'none' WHEN m.policy LIKE 'allkeys%' THEN 'all'
      ELSE 'volatile' END AS evicts,
    CASE WHEN m.limit_bytes < 1048576 THEN 'no_unit'
      WHEN i.node IS NOT NULL THEN 'idle_master'
      WHEN EXISTS (SELECT 1 FROM log_warning AS g WHERE g.node = m.node
        AND g.text LIKE '%maxmemory value set via CONFIG SET (' || m.limit_bytes || ') is smaller%') THEN 'lowered'
      ELSE 'full' END AS how,
    IIF(w.bytes BETWEEN m.limit_bytes + 1 AND w.most, w.bytes, NULL) AS new_maxmemory
  FROM memory AS m
  JOIN node AS n ON n.node = m.node AND n.role = 'master'
  LEFT JOIN error_stat AS e ON e.node = m.node AND e.error = 'OOM'
  LEFT JOIN idle AS i
  LEFT JOIN raised AS w ON w.node = m.node
  -- A request counts toward the limit, so a node that rejects large writes stays below the limit between them.
  WHERE m.limit_bytes > 0 AND m.used_bytes - COALESCE(m.evictable_overhead_bytes, 0) >= m.limit_bytes * IIF(EXISTS (
      SELECT 1 FROM counter AS c WHERE c.node = m.node AND c.name = 'errorstat_OOM' AND c.trend = 'growing'), 0.9, 1)
    AND (
      m.policy = 'noeviction'
      OR m.policy LIKE 'allkeys%' AND n.keys = 0 AND e.count > 0
      -- A node with a volatile eviction policy also rejects writes if no key has a TTL.
      OR m.policy LIKE 'volatile%' AND (SELECT TOTAL(k.expires) FROM keyspace AS k WHERE k.node = m.node) = 0
    )
message: >-
  {node:node} has reached maxmemory ({used_bytes:bytes} used, limit {limit_bytes:bytes}) and rejects writes with OOM.
  The policy {policy} {evicts}{how}
impact: Commands that need memory fail.{#cluster} No failover happens, and cluster_state stays ok.{/cluster}
words:
  evicts:
    none: does not allow evicting keys
    all: "has evicted every key, but the server's buffers alone exceed the limit"
    volatile: evicts only keys with a TTL, and no key has one
  how:
    no_unit: . The unit of maxmemory may be missing or wrong
    idle_master: . Another master has free memory, but owns no slots
    lowered: . The log shows that CONFIG SET made the limit smaller than the memory in use
    full: ""
explain: |
  Above maxmemory the server first evicts keys. With the policy noeviction, or a volatile policy and no key with a TTL,
  there is nothing to evict, and the server replies "OOM command not allowed when used memory > 'maxmemory'" to every
  command that could need memory. Reads and DEL still work. Replica buffers do not count toward the limit, but client
  buffers do.
  To check manually: compare used_memory and maxmemory in INFO memory, and read errorstat_OOM in INFO errorstats (6.2+).
symptom_of: [memory]
breaks: [commands]
explains: [memory/maxmemory-near]
evidence:
  - { node: node, info: used_memory }
  - { node: node, config: maxmemory }
  - { node: node, config: maxmemory-policy }
  - { node: node, info: errorstat_OOM }
falsepositives:
  - "A cache with an allkeys policy, which is normally full."
  - "A replica, which ignores the limit until it is promoted."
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
      - text: If the empty master is meant to hold data, move a share of the slots to it.
        if: how = idle_master
        rcdoctor: rebalance {idle} --by memory
      - text: Alternatively, move slots to a master with free memory, or add a shard.
        if: [in cluster, not new_maxmemory, not idle]
        rcdoctor: rebalance {node} --by memory
      - text: See which keys use the memory, and delete those that are not needed. If the data is only a cache,
          maxmemory-policy allkeys-lru lets the server evict any key instead.
        if: [not how = no_unit, not evicts = all]
        rcdoctor: keys {node}
cases:
  capture:
    basis: observation
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        MIN(e.first_frame) AS first_frame, MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      -- Match the server's exact error text, because a script can also return the error code OOM.
      WHERE e.code = 'OOM' AND e.reason = 'command not allowed when used memory'
      GROUP BY e.node
    message: >-
      {node:node} has reached maxmemory and rejects writes ({count:plural(OOM error)}, first in frame {first_frame})
    impact: "Every command that needs memory fails on this node."
    evidence: [{ source: "{node:node}", text: "-OOM for {clients:plural(client)}: first in frame {first_frame}" }]
    fix:
      - advice:
          - text: >-
              If the host has memory to spare, raise maxmemory, replacing NEW_MAXMEMORY with a value above the used
              memory.
            on: node.shard
            set: maxmemory {NEW_MAXMEMORY}
          - text: See which keys use the memory, and delete those that are not needed. If the data is only a cache,
              maxmemory-policy allkeys-lru lets the server evict any key instead.
            rcdoctor: keys {node}
