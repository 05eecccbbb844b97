title: Client buffers use a large share of a node's memory
severity: warning
basis: observation
key: [node]
subjects: [node]
topics: [OOM, EXECABORT]
confirm: 2s
optional: [client]
sql: |
  WITH held AS (
    -- An idle connection uses up to about 64 kB, which is not counted. Unlike omem, tot-mem includes queued commands.
    -- Because of MAX(), SQLite takes the non-aggregated columns from the client that uses the most memory.
    SELECT c.*, SUM(c.bytes * (c.bytes > 65536)) AS total, MAX(c.bytes) AS biggest
    FROM (SELECT l.*, COALESCE(l.memory_bytes, l.output_bytes + COALESCE(l.query_bytes, 0)) AS bytes FROM client AS l
      WHERE l.kind IN ('normal', 'pubsub', 'monitor', 'master')) AS c
    GROUP BY c.node
  )
  SELECT m.node AS node, m.used_bytes AS used_bytes,
    COALESCE(h.total, m.clients_bytes - COALESCE(o.connected, 0) * 65536) AS buffer_bytes,
    h.biggest AS biggest_bytes, h.host AS client_host, h.client_id AS client_id,
    CASE WHEN h.node IS NULL OR h.biggest * 2 < h.total THEN 'many'
      WHEN h.kind <> 'master' AND h.output_bytes * 2 < h.biggest THEN IIF(h.flags GLOB '*x*', 'multi', 'input')
      ELSE h.kind END AS how, COALESCE(h.total, m.clients_bytes) * 100 / m.used_bytes AS share_percent
  FROM memory AS m
  LEFT JOIN held AS h ON h.node = m.node
  LEFT JOIN client_load AS o ON o.node = m.node
  -- Valkey 9.1 also counts replies that only refer to a stored value, so the total can exceed the used memory.
  WHERE buffer_bytes BETWEEN IIF(m.limit_bytes BETWEEN 1 AND 134217728, 8388608, 33554432) AND m.used_bytes
    AND (buffer_bytes * 4 > m.used_bytes OR m.limit_bytes > 0 AND buffer_bytes * 10 > m.limit_bytes)
message: "Client buffers take {buffer_bytes:bytes} of the {used_bytes:bytes} that {node:node} uses"
cause: "{how}"
impact: "Client buffers count toward maxmemory, so the node may evict keys or reject writes."
words:
  how:
    many: no single client is known to hold most of it
    multi: one client has queued many commands after MULTI
    input: one client has sent a large amount of input that has not been executed yet
    monitor: one client runs MONITOR and does not keep up with the output
    pubsub: one subscriber does not keep up with its messages
    normal: one client has not read its replies yet
    master: the replication link from its master holds most of the buffer memory
explain: |
  Replies that a client has not read are buffered in the server's memory. Normal clients have no limit by default
  (client-output-buffer-limit normal 0 0 0), so one KEYS or LRANGE of a huge list over a slow link, a MONITOR, or a
  subscriber that hangs can exhaust a node's memory. Valkey 9.0.3 and 9.1.0 leave large messages out of omem.
  To check manually: read omem, tot-mem and qbuf in CLIENT LIST, and mem_clients_normal in INFO memory.
breaks: [memory]
may_cause: [clients/monitor-attached, topology/node-slow, memory/overhead-eats-budget]
evidence:
  - { node: node, info: mem_clients_normal }
  - { node: node, config: client-output-buffer-limit }
  - { source: "{node:node} CLIENT LIST",
      text: "id={client_id}, a client from {client_host}, has {biggest_bytes:bytes} pending" }
falsepositives:
  - "Buffer usage below 32 MB is ignored. The threshold is 8 MB if maxmemory is below 128 MB."
  - "The output buffers of replicas are not counted."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: The buffer holds writes from the master that the replica has not applied yet, so disconnecting clients
          does not help. Check whether the replica is paused or overloaded.
        if: how = master
        rcdoctor: why slow {node}
      - text: If the buffer does not shrink, disconnect the client. It loses its pending replies and commands.
        if: not how = many master
        optional: true
        run: CLIENT KILL ID {client_id}
      - text: Find the clients with the largest buffers (omem, qbuf and tot-mem). Since 7.0, maxmemory-clients can limit
          their total.
        if: how = many
        run: CLIENT LIST
      - text: Make the application send smaller transactions and pipelines, and end each MULTI with EXEC or DISCARD.
        if: how = multi input
      - text: To disconnect slow readers automatically, set an output buffer limit that is above the largest reply that
          the application needs. Check the current limits first.
        if: not how = multi input master
        run: CONFIG GET client-output-buffer-limit
cases:
  uncounted:
    title: Subscribers that do not read may hold much of a node's memory
    basis: inference
    rests_on: the memory usage and the presence of slow subscribers
    key: [node, client_id]
    sql: |
      SELECT c.node AS node, MIN(c.client_id) AS client_id, c.host AS client_host, COUNT(*) AS clients
      FROM client AS c
      JOIN node AS n ON n.node = c.node AND n.flavour = 'valkey' AND n.version_num >= 90000
      JOIN memory AS m ON m.node = c.node AND m.limit_bytes > 0 AND m.used_bytes * 10 > m.limit_bytes * 9
      -- Here omem counts only the references to messages, so it stays small however large the messages are.
      WHERE c.kind = 'pubsub' AND c.output_bytes BETWEEN 32768 AND 8388608
      GROUP BY c.node
    message: >-
      {node:node} is close to maxmemory, and holds unread messages for {clients:plural(subscriber)}. Valkey 9 does not
      report the size of large unread messages
    evidence: [{ source: "{node:node} CLIENT LIST", text: "id={client_id}, a client from {client_host}, has output" }]
    fix:
      - advice:
          - text: Find the subscribers whose omem does not return to 0, and check why they do not read.
            run: CLIENT LIST TYPE pubsub
          - text: Disconnecting a subscriber frees its messages, which the subscriber then loses.
            optional: true
            run: CLIENT KILL ID {client_id}
