title: The replica output buffer limit is smaller than the replication backlog
severity: warning
fix_kind: choice
harm: later
key: [node]
subjects: [node]
topics: [client-output-buffer-limit, repl-backlog-size]
sql: |
  SELECT o.node AS node, o.hard_bytes AS limit_bytes, r.backlog_bytes AS backlog_bytes,
    o.soft_bytes AS soft_bytes, o.soft_seconds AS soft_seconds,
    MAX(r.backlog_bytes * 2, 268435456) AS wanted, MAX(r.backlog_bytes, 67108864) AS wanted_soft
  FROM output_limit AS o
  JOIN replication AS r ON r.node = o.node
  WHERE o.kind = 'replica' AND o.hard_bytes > 0 AND o.hard_bytes < r.backlog_bytes
message: >-
  The replica output buffer limit on {node:node} ({limit_bytes:bytes}) is smaller than the replication backlog
  ({backlog_bytes:bytes})
impact: "A replica can be disconnected while it catches up from the backlog, and then needs a full sync."
explain: |
  client-output-buffer-limit for replicas limits the data queued for each replica. A replica that reconnects may receive
  the entire backlog at once. If that exceeds the limit, the replica is disconnected and requests a full sync, which
  fills the buffer even more.
  To check manually: compare client-output-buffer-limit with repl-backlog-size, using CONFIG GET.
breaks: [full_sync, saved_settings, equal_settings]
evidence:
  - { node: node, config: client-output-buffer-limit }
  - { node: node, config: repl-backlog-size }
falsepositives:
  - "A limit of 0 means no limit."
references:
  - "redis/redis#11666"
  - "redis/redis#11667"
fix:
  - title: "raise the replica output buffer limit on {node} to at least twice the backlog size"
    risk: safe
    on: node
    run: [CONFIG, SET, client-output-buffer-limit, "slave {wanted} {wanted_soft} 60"]
    undo: [CONFIG, SET, client-output-buffer-limit, "slave {limit_bytes} {soft_bytes} {soft_seconds}"]
    check: { gone_within: 10s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice:
      - text: Raise the output buffer limit for replicas to at least twice the size of the backlog.
        set: client-output-buffer-limit "slave {wanted} {wanted_soft} 60"
