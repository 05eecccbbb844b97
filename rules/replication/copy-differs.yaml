title: A replica's data differs from its master's although the link is up
severity: warning
basis: observation
data_loss: true
fix_kind: repair
blocks: [promotion]
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
sql: |
  WITH lasting AS (SELECT k.node AS node, SUM(k.keys - k.expires) AS keys FROM keyspace AS k GROUP BY k.node)
  SELECT l.node AS replica, l.master AS master, r.keys AS keys, m.keys AS master_keys,
    CASE WHEN p.read_only = 0 THEN 'writable'
      WHEN r.keys < m.keys AND e.evicted_keys > 0 THEN 'evicts'
      ELSE 'other' END AS how,
    p.read_only = 1 AND r.keys < m.keys AND e.evicted_keys > 0 AS evicts,
    -- Applications use writable replicas for temporary keys, which have a TTL.
    IIF(p.read_only = 0 AND r.keys > m.keys AND a.keys <= COALESCE(b.keys, 0) + 100, NULL, 'error') AS severity
  FROM replica_link AS l
  JOIN node AS r ON r.node = l.node AND r.state = 'answered'
  JOIN node AS m ON m.node = l.master AND m.state = 'answered'
  JOIN replication AS p ON p.node = l.node
  LEFT JOIN replication AS q ON q.node = l.master
  LEFT JOIN activity AS e ON e.node = l.node
  LEFT JOIN lasting AS a ON a.node = l.node
  LEFT JOIN lasting AS b ON b.node = l.master
  -- The two counts come from different offsets, and a key takes at least 7 bytes of the stream in between.
  WHERE l.status = 'up' AND COALESCE(ABS(q.offset - p.offset), 0) < 1048576
    AND ABS(r.keys - m.keys) > 100 + MAX(r.keys, m.keys) / 10 + COALESCE(ABS(q.offset - p.offset), 0) / 7
message: >-
  The replica {replica:node} is connected, but has {keys:plural(key)} while its master {master:node} has
  {master_keys:plural(key)}
cause: "{how}"
impact: "If the replica is promoted, deleted keys may reappear and other keys may be missing."
words:
  how:
    writable: the replica accepts writes from clients (replica-read-only no)
    evicts: the replica evicts keys at its own maxmemory (replica-ignore-maxmemory no)
    other: not known; a replicated command may be renamed or disabled on the replica
explain: |
  A replica runs the commands that its master sends. The datasets diverge if a command is unknown on the replica
  (rename-command on the replicas only) or not permitted there, or if clients write to the replica. The difference
  remains until the next full sync.
  To check manually: compare DBSIZE on both servers, and look for "This replica is sending an error to its master" in
  the replica's log.
breaks: [commands]
explains: [replication/replica-writable, replication/replica-maxmemory-smaller, auth/renamed-commands]
evidence:
  - { source: "{replica:node} DBSIZE", text: "{keys:plural(key)}" }
  - { source: "{master:node} DBSIZE", text: "{master_keys:plural(key)}" }
falsepositives:
  - "Many keys expire at the same time. The replica deletes them only when the master does."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: stop the replica from evicting keys on its own, and run a full sync
    risk: disruptive
    procedure: copy-again
  - advice:
      - text: Point the clients that write to the replica at the master, and make the replica read-only.
        if: how = writable
        on: replica
        set: replica-read-only yes
      - text: Stop the replica from evicting keys on its own.
        if: how = evicts
        on: replica
        set: replica-ignore-maxmemory yes
      - text: Find out which commands failed on the replica. It needs the same rename-command lines and modules as the
          master.
        if: how = other
        on: replica
        grep_log: sending an error to its
      - text: Back up any keys that exist only on the replica, because a full sync deletes them. Then force a full sync
          by restarting the replica without its RDB and AOF files.
cases:
  reported:
    basis: observation
    subjects: [replica]
    sql: |
      SELECT r.node AS replica, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'replication-error'
    message: "{replica:node} rejected a command from its master, so their datasets differ"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Give the replica the same version, modules, number of databases and renamed commands as the master.
              The datasets match again only after a full sync.
