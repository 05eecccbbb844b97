title: Client buffers use a large share of a node's memory
severity: error
key: [node]
subjects: [node]
topics: [OOM, EXECABORT]
optional: [client]
sql: |
  WITH held AS (
    -- Because of MAX(), SQLite takes the non-aggregated columns from the client that uses the most memory.
    SELECT c.node AS node, SUM(c.output_bytes + COALESCE(c.query_bytes, 0)) AS bytes,
      MAX(MAX(c.output_bytes, COALESCE(c.memory_bytes, 0))) AS biggest, c.host AS host, c.client_id AS client_id,
      c.kind AS kind, c.flags AS flags, c.output_bytes AS output_bytes
    FROM client AS c
    WHERE c.kind IN ('normal', 'pubsub', 'monitor')
    GROUP BY c.node
  )
  SELECT m.node AS node, MAX(COALESCE(m.clients_bytes, 0), COALESCE(h.bytes, 0)) AS buffer_bytes,
    m.used_bytes AS used_bytes, h.biggest AS biggest_bytes,
    IIF(h.biggest > 0, h.host, NULL) AS client_host, IIF(h.biggest > 0, h.client_id, NULL) AS client_id,
    CASE WHEN COALESCE(h.biggest, 0) * 2 < MAX(COALESCE(m.clients_bytes, 0), COALESCE(h.bytes, 0)) THEN 'many'
      WHEN h.output_bytes * 2 < h.biggest THEN IIF(h.flags GLOB '*x*', 'multi', 'input')
      ELSE h.kind END AS how,
    -- Suggest a client-output-buffer-limit of about 10% of maxmemory, up to 64 MB.
    -- That setting limits only replies, so it does not help if a client's memory is mostly unprocessed commands.
    CASE WHEN h.output_bytes * 2 < h.biggest THEN NULL WHEN h.kind = 'pubsub' THEN 'pubsub ' ELSE 'normal ' END
      || IIF(m.limit_bytes BETWEEN 1 AND 640000000, MAX(m.limit_bytes / 10485760, 2) || 'mb 1mb 60', '64mb 16mb 60')
      AS bound,
    -- On a replica, mem_clients_normal includes the connection to the master.
    -- High client memory may therefore come from replication rather than from applications.
    EXISTS (SELECT 1 FROM client AS l WHERE l.node = m.node AND l.kind = 'master'
      AND COALESCE(l.memory_bytes, l.query_bytes) * 2 > m.clients_bytes) AS master_link
  FROM memory AS m
  LEFT JOIN held AS h ON h.node = m.node
  WHERE buffer_bytes > IIF(m.limit_bytes BETWEEN 1 AND 134217728, 8388608, 33554432)
    AND (buffer_bytes * 4 > m.used_bytes OR m.limit_bytes > 0 AND buffer_bytes * 10 > m.limit_bytes)
message: "Client buffers take {buffer_bytes:bytes} of the {used_bytes:bytes} that {node:node} uses"
cause: "{how}"
impact: "Client buffers count toward maxmemory, so the node may evict keys or reject writes."
words:
  how:
    many: "{master_link}"
    multi: one client queues commands after MULTI without sending EXEC
    input: one client has sent a large amount of input that has not been executed yet
    monitor: one client runs MONITOR and does not read the output
    pubsub: one subscriber does not read its messages
    normal: one client does not read its replies
  master_link:
    "0": the memory is spread over multiple clients
    "1": the replication link from its master holds most of the buffer memory
explain: |
  Replies that a client has not read are buffered in the server's memory. Normal clients have no limit by default
  (client-output-buffer-limit normal 0 0 0), so one KEYS or LRANGE of a huge list over a slow link, a MONITOR, or a
  subscriber that hangs can exhaust a node's memory. Thousands of connections with large query buffers have the same
  effect.
  To check manually: read omem, tot-mem and qbuf in CLIENT LIST, and mem_clients_normal in INFO memory.
breaks: [memory]
explains: [clients/monitor-attached, topology/node-slow, memory/overhead-eats-budget]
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
        if: master_link
        rcdoctor: why slow {node}
      - text: Disconnect the client that holds most of the buffer memory.
        if: [not master_link, not how = many]
        run: CLIENT KILL ID {client_id}
      - text: Find the clients with the largest buffers (omem, qbuf and tot-mem). Since 7.0, maxmemory-clients can limit
          their total.
        if: [not master_link, how = many]
        run: CLIENT LIST
      - text: Make the application send smaller transactions and pipelines, and end each MULTI with EXEC or DISCARD.
        if: how = multi input
      - text: Set a per-client output buffer limit. The server then disconnects any client that exceeds it.
        if: [not master_link, client_host]
        set: client-output-buffer-limit {bound}
