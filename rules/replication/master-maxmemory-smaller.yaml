title: A master has reached maxmemory, which is set lower than on its replica
severity: warning
basis: observation
fix_kind: choice
key: [master]
subjects: { master: node, replica: about }
topics: [OOM, EXECABORT, maxmemory]
sql: |
  SELECT s.node AS master, MIN(r.node) AS replica, m.limit_bytes AS limit_bytes, m.used_bytes AS used_bytes,
    -- A maxmemory of 0 means no limit, so 0 counts as the highest value.
    CASE WHEN MIN(w.limit_bytes) = 0 THEN 0 ELSE MAX(w.limit_bytes) END AS replica_limit_bytes, m.policy AS policy,
    IIF(MIN(w.limit_bytes) = 0, MAX(64 << 20, m.used_bytes * 3 / 2), MAX(w.limit_bytes)) AS wanted_bytes
  FROM member AS s
  JOIN memory AS m ON m.node = s.node
  JOIN member AS r ON r.master = s.node
  JOIN memory AS w ON w.node = r.node AND (w.limit_bytes = 0 OR w.limit_bytes > m.limit_bytes)
  -- A master that can evict keys is a cache, which is meant to fill up.
  WHERE s.role = 'master' AND m.limit_bytes > 0 AND m.policy = 'noeviction'
    AND m.used_bytes - COALESCE(m.evictable_overhead_bytes, 0) >= m.limit_bytes
  GROUP BY s.node
message: >-
  {master:node} has reached its maxmemory of {limit_bytes:bytes}, while maxmemory on its replica {replica:node} is
  {replica_limit_bytes:limit}
impact: "The master rejects writes with OOM, although the data would fit within the replica's limit."
explain: |
  Replicas ignore maxmemory (5.0+), so a limit that is too small takes effect only after a failover, when the replica
  has become the master. The difference is rarely intended. Usually the setting was raised on one server only, or not
  written into the configuration file.
  To check manually: compare CONFIG GET maxmemory on both servers with used_memory in INFO memory.
breaks: [equal_settings]
explains: [clients/commands-refused, memory/oom-noeviction, memory/maxmemory-near, memory/evictions-running]
evidence:
  - { node: master, info: used_memory }
  - { node: master, config: maxmemory }
  - { node: replica, config: maxmemory }
falsepositives:
  - "The replica has the larger limit because its host is larger."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "raise maxmemory on {master}"
    risk: safe
    on: master
    run: [CONFIG, SET, maxmemory, "{wanted_bytes}"]
    undo: [CONFIG, SET, maxmemory, "{limit_bytes}"]
    check: { gone_within: 10s }
  - { title: "persist the change on {master}", risk: safe, on: master, run: [CONFIG, REWRITE] }
  - advice:
      - text: If the host has enough memory, raise the master's limit to {wanted_bytes:bytes}.
        on: master
        set: maxmemory {wanted_bytes}
