title: Buffers or other overhead take up a large share of maxmemory
severity: warning
basis: observation
applies: ">=4.0"
key: [node]
subjects: [node]
topics: [OOM, EXECABORT]
sql: |
  WITH part AS (
    SELECT m.node AS node, m.clients_bytes AS bytes, 'clients' AS what FROM memory AS m
    UNION ALL
    SELECT m.node, m.backlog_bytes, 'backlog' FROM memory AS m
    UNION ALL
    SELECT m.node, m.bus_links_bytes, 'bus_links' FROM memory AS m
    UNION ALL
    -- The overhead includes the tables that hold the keys, so a large share is normal with small keys.
    SELECT m.node, m.overhead_bytes - COALESCE(m.evictable_overhead_bytes, 0), 'overhead' FROM memory AS m
    WHERE m.overhead_bytes - COALESCE(m.evictable_overhead_bytes, 0) > m.limit_bytes
      AND COALESCE(m.clients_bytes, 0) + COALESCE(m.backlog_bytes, 0) + COALESCE(m.bus_links_bytes, 0)
        < m.overhead_bytes / 2
    UNION ALL
    -- The server counts the client tracking table as part of the dataset. Each tracked key uses at least 100 bytes.
    SELECT l.node, CAST(i.value AS INTEGER) * 100, 'tracking'
    FROM client_load AS l CROSS JOIN info AS i ON i.node = l.node AND i.field = 'tracking_total_keys'
    WHERE l.tracking > 0
    UNION ALL
    -- The server counts Pub/Sub channels as part of the dataset. Each channel uses about 200 bytes.
    SELECT a.node, a.channels * 200, 'channels' FROM activity AS a
  )
  SELECT m.node AS node, MAX(p.bytes) AS overhead_bytes, p.what AS what, m.limit_bytes AS limit_bytes,
    p.bytes * 100 / m.limit_bytes AS percent, IIF(p.bytes * 2 < m.limit_bytes, 'notice', NULL) AS severity,
    COALESCE(m.backlog_bytes, 0) AS backlog_bytes, COALESCE(m.clients_bytes, 0) AS clients_bytes,
    COALESCE(m.bus_links_bytes, 0) AS links_bytes, n.keys AS keys, p.bytes * 100 / m.limit_bytes AS share_percent
  FROM memory AS m
  JOIN part AS p ON p.node = m.node
  LEFT JOIN node AS n ON n.node = m.node
  -- Valkey 9.1 also counts replies that only refer to a stored value, so a part can exceed the used memory.
  WHERE m.limit_bytes >= 8388608 AND p.bytes * 4 > m.limit_bytes AND p.bytes <= COALESCE(m.used_bytes, p.bytes)
  GROUP BY m.node
message: "{node:node} uses {overhead_bytes:bytes} ({percent}% of maxmemory) for {what}"
impact: "Less memory is left for data, so evictions or OOM errors start earlier than expected."
words:
  what:
    backlog: the replication backlog (repl-backlog-size)
    clients: client connections
    bus_links: cluster bus links
    overhead: internal overhead
    tracking: the tracking table for client-side caching (tracking-table-max-keys)
    channels: pub/sub channel subscriptions
explain: |
  used_memory is data plus overhead: the tables that hold the keys (about 60 to 100 bytes for each key), buffers of
  clients and replicas, the replication backlog, and cluster bus links. A large backlog or many connections can
  leave a small node little memory for data.
  To check manually: compare used_memory_overhead with used_memory_dataset in INFO memory, and run MEMORY STATS for a
  breakdown.
breaks: [memory]
explains: [clients/commands-refused]
evidence:
  - { node: node, info: used_memory_overhead }
  - { node: node, info: used_memory_dataset }
  - { source: "{node:node} INFO",
      text: "backlog {backlog_bytes:bytes}, clients {clients_bytes:bytes}, bus links {links_bytes:bytes}" }
  - { source: "{node:node} INFO keyspace", text: "{keys:plural(key)}" }
falsepositives:
  - "A large backlog that was included when maxmemory was chosen."
references:
  - "valkey-io/valkey#1792"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/memory-optimization/"
fix:
  - advice:
      - text: Lower repl-backlog-size, or raise maxmemory by the size of the backlog. A smaller backlog makes full syncs
          more likely.
        if: what = backlog
      - text: Find the clients with the largest buffers (omem, qbuf and tot-mem). Since 7.0, maxmemory-clients can limit
          their total.
        if: what = clients
        run: CLIENT LIST
      - text: Find the cluster bus links with large send buffers. The setting cluster-link-sendbuf-limit limits their
          size.
        if: what = bus_links
        run: CLUSTER LINKS
      - text: Lower tracking-table-max-keys, or make the clients use tracking in broadcast mode.
        if: what = tracking
      - text: Find the clients with the most subscriptions (sub), and make them unsubscribe from unused channels.
        if: what = channels
        run: CLIENT LIST TYPE pubsub
      - text: Check which part of the overhead is largest.
        if: what = overhead
        run: MEMORY STATS
