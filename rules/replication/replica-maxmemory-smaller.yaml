title: A replica has a lower maxmemory than its master
severity: warning
basis: observation
data_loss: true
fix_kind: choice
harm: later
predicts_startup: true
obstacles: [evicts_keys]
key: [replica]
subjects: { replica: from, master: to }
topics: [maxmemory]
sql: |
  SELECT m.node AS replica, m.master AS master, r.limit_bytes AS limit_bytes, w.limit_bytes AS master_limit_bytes,
    w.used_bytes AS master_used_bytes
  FROM member AS m
  JOIN memory AS r ON r.node = m.node
  JOIN memory AS w ON w.node = m.master
  WHERE r.limit_bytes > 0 AND (w.limit_bytes = 0 OR w.limit_bytes > r.limit_bytes)
message: maxmemory is {limit_bytes:bytes} on {replica:node}, but {master_limit_bytes:limit} on its master {master:node}
impact: >-
  Once promoted, the replica may immediately evict keys or reject writes. On versions before 5.0, or with
  replica-ignore-maxmemory disabled, the replica evicts keys even before a promotion.
explain: |
  A replica ignores maxmemory (5.0+) so that it holds the same keys as its master. The limit applies as soon as the
  replica is promoted. If its limit is smaller than the data, the failover is followed by evictions, or by OOM errors.
  To check manually: compare CONFIG GET maxmemory on both servers.
breaks: [saved_settings]
explains: [replication/failover-would-fail]
evidence:
  - { node: replica, config: maxmemory }
  - { node: master, config: maxmemory }
  - { source: "{master:node} INFO memory", text: "used_memory {master_used_bytes:bytes}" }
falsepositives:
  - "Equal limits, or a larger one on the replica."
references:
  - "redis/redis#1393"
  - "redis/redis#3865"
  - "redis/redis#5788"
fix:
  - title: "raise maxmemory on {replica} to match its master"
    risk: safe
    on: replica
    run: [CONFIG, SET, maxmemory, "{master_limit_bytes}"]
    undo: [CONFIG, SET, maxmemory, "{limit_bytes}"]
    check: { gone_within: 10s }
  - { title: "persist the change on {replica}", risk: safe, on: replica, run: [CONFIG, REWRITE] }
  - advice:
      - text: If the host has enough memory, give the replica the same limit as its master.
        on: replica
        set: maxmemory {master_limit_bytes}
