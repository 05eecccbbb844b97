title: Clients had problems after an admin command
severity: error
basis: observation
data_loss: true
key: [node, typed]
subjects: { node: node, client: about }
tables:
  # Each row names a command, its setting or option, and an error or event that the command can cause.
  effect:
    columns: [command, name, kind, outcome]
    rows:
      - [REPLICAOF, ~, READONLY, writes_refused]
      - [SLAVEOF, ~, READONLY, writes_refused]
      - [FAILOVER, ~, READONLY, writes_refused]
      - [REPLICAOF, ~, MASTERDOWN, reads_refused]
      - [SLAVEOF, ~, MASTERDOWN, reads_refused]
      - [CONFIG SET, replica-serve-stale-data, MASTERDOWN, reads_refused]
      - [CONFIG SET, maxmemory, OOM, memory_full]
      - [CONFIG SET, maxmemory-policy, OOM, memory_full]
      - [CONFIG SET, min-replicas-to-write, NOREPLICAS, few_replicas]
      - [CONFIG SET, min-replicas-max-lag, NOREPLICAS, few_replicas]
      - [CONFIG SET, dir, MISCONF, save_fails]
      - [CONFIG SET, dbfilename, MISCONF, save_fails]
      - [CONFIG SET, save, MISCONF, save_fails]
      - [CONFIG SET, maxclients, too_many_clients, clients_rejected]
      - [CONFIG SET, protected-mode, protected, clients_rejected]
      - [CONFIG SET, bind, gone, unreachable]
      - [CONFIG SET, port, gone, unreachable]
      - [SHUTDOWN, ~, gone, unreachable]
      - [DEBUG, ~, gone, unreachable]
      - [DEBUG SEGFAULT, ~, gone, unreachable]
      - [CONFIG SET, requirepass, NOAUTH, login_fails]
      - [CONFIG SET, requirepass, WRONGPASS, login_fails]
      - [ACL SETUSER, ~, WRONGPASS, login_fails]
      - [ACL LOAD, ~, WRONGPASS, login_fails]
      - [ACL DELUSER, ~, WRONGPASS, login_fails]
      - [ACL SETUSER, ~, NOAUTH, login_fails]
      - [ACL DELUSER, ~, NOAUTH, login_fails]
      - [ACL LOAD, ~, NOAUTH, login_fails]
      - [ACL SETUSER, ~, NOPERM, no_permission]
      - [ACL LOAD, ~, NOPERM, no_permission]
      - [CONFIG SET, cluster-require-full-coverage, CLUSTERDOWN, cluster_down]
      - [CLUSTER RESET, ~, CLUSTERDOWN, cluster_down]
      - [CLUSTER FORGET, ~, CLUSTERDOWN, cluster_down]
      - [CLUSTER DELSLOTS, ~, CLUSTERDOWN, cluster_down]
      - [CLUSTER DELSLOTSRANGE, ~, CLUSTERDOWN, cluster_down]
      - [CLUSTER FLUSHSLOTS, ~, CLUSTERDOWN, cluster_down]
      - [CLUSTER SETSLOT, node, CLUSTERDOWN, cluster_down]
      - [SHUTDOWN, ~, CLUSTERDOWN, cluster_down]
      - [FUNCTION FLUSH, ~, ERR, scripts_missing]
      - [FUNCTION DELETE, ~, ERR, scripts_missing]
      - [CLIENT PAUSE, ~, waits, clients_wait]
      - [DEBUG SLEEP, ~, waits, clients_wait]
      - [SAVE, ~, waits, clients_wait]
      - [CLUSTER SETSLOT, node, loop, redirect_loop]
sql: |
  WITH trouble AS (
    SELECT e.node AS node, e.code AS kind, MIN(e.first_at) AS at, MIN(e.first_frame) AS frame, SUM(e.count) AS count
    FROM traffic_error AS e WHERE e.code <> 'ERR' OR e.command LIKE 'FCALL%' GROUP BY e.node, e.code
    UNION ALL
    SELECT l.node, l.outcome, MIN(l.first_at), MIN(l.first_frame), SUM(l.count)
    FROM traffic_login AS l GROUP BY l.node, l.outcome
    UNION ALL
    -- Find pairs of nodes that redirect a client to each other. The redirects must overlap in time, to rule out a slot
    -- that was migrated and later migrated back.
    SELECT r.node, 'loop', MIN(r.first_at), MIN(r.first_frame), SUM(r.count) FROM redirect AS r
    JOIN redirect AS b ON b.client = r.client AND b.slot = r.slot AND b.node = r.target AND b.target = r.node
    WHERE r.kind = 'moved' AND b.kind = 'moved' AND MIN(r.count, b.count) >= 2
      AND COALESCE(MAX(r.first_frame, b.first_frame) < MIN(r.last_frame, b.last_frame), 1)
    GROUP BY r.node
  )
  SELECT a.node AS node, a.client AS client, a.at AS at, a.frame AS frame, a.stream AS stream,
    a.command || COALESCE(' ' || a.name, '') || COALESCE(' ' || a.value, '') || COALESCE(' ' || a.target, '')
      || COALESCE(' ' || b.node, '') AS typed,
    f.outcome AS outcome, SUM(t.count) AS count, MIN(t.frame) AS first_frame
  FROM traffic_action AS a
  JOIN effect AS f ON f.command = a.command AND (f.name IS NULL OR f.name = a.name)
  JOIN trouble AS t ON t.kind = f.kind AND t.at >= a.at AND (t.node = a.node OR f.kind IN ('CLUSTERDOWN', 'loop'))
  -- Commands such as CLUSTER FORGET name a node by its ID. The report shows the node's address instead.
  LEFT JOIN bus_node AS b ON b.id = a.subject_id
  WHERE a.by_sentinel IS NOT 1 AND a.refusal IS NULL AND a.name IS NOT 'no one'
    -- A change of one ACL user does not explain the errors of another.
    AND (a.user IS NULL OR f.kind = 'NOAUTH' AND a.user = 'default' OR EXISTS (SELECT 1 FROM traffic_error AS e
      WHERE e.node = a.node AND e.code = f.kind AND e.code <> 'NOAUTH' AND COALESCE(e.user = a.user, 1)))
    -- If an admin command was sent several times before the errors began, the last call is the most likely cause.
    AND NOT EXISTS (
      SELECT 1 FROM traffic_action AS l
      WHERE l.node = a.node AND l.command = a.command AND l.name IS a.name AND l.refusal IS NULL
        AND l.frame > a.frame AND l.at <= t.at
    )
  GROUP BY a.node, typed, f.outcome HAVING SUM(t.count) >= 2
  -- If a command caused several kinds of errors, report the most frequent kind.
  ORDER BY SUM(t.count) DESC
message: "{client} sent \"{typed}\" to {node:node} at {at:time}. Afterwards, {outcome} ({count:plural(time)})"
impact: "The problem can recur as long as {client} is allowed to run this command."
words:
  outcome:
    writes_refused: "the node rejected writes"
    reads_refused: "the node rejected reads"
    memory_full: "the node returned OOM errors"
    few_replicas: "the node had too few replicas to accept writes"
    save_fails: "the node could not save to disk"
    clients_rejected: "the node rejected clients"
    unreachable: "clients could not connect"
    login_fails: "clients failed to authenticate"
    no_permission: "clients got permission errors"
    cluster_down: "requests failed with CLUSTERDOWN"
    scripts_missing: "script calls failed because the scripts were missing"
    clients_wait: "client requests stalled"
    redirect_loop: "clients were redirected in a loop"
    misses: "reads no longer found their keys"
    disconnects: "clients were disconnected"
    stranded: "keys already migrated to the node were probably unreachable"
explain: |
  The problem began after this command and matches its effect. Such commands come from a person, a script or a tool on
  that host. Typical mistakes are a wrong terminal, a wrong address, a value without its unit, or a job that was meant
  for another server.
may_cause: [slots/slot-multiple-owners, clients/readonly-writes, persistence/data-lost,
  replication/replica-refuses-stale-reads, memory/oom-noeviction, replication/min-replicas-blocks-writes,
  persistence/rdb-save-failing, clients/maxclients-reached, auth/protected-mode-denied, replication/masterauth-wrong,
  replication/masterauth-missing, replication/replication-user-noperm, clients/rights-missing, traffic/server-stall,
  clients/slow-commands, clients/event-loop-blocked, traffic/pfail, traffic/node-failed, topology/failover-stuck,
  traffic/server-gone, traffic/cluster-state-down, slots/slot-uncovered, topology/node-identity-lost,
  clients/connection-churn, replication/full-sync-loop, traffic/keys-missing, traffic/client-gives-up,
  traffic/dangerous-command]
evidence:
  - { source: "{client} to {node:node}, {at}", text: "{typed}: frame {frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A failover by Sentinel, which sends REPLICAOF, too."
  - "A problem that existed before the command."
  - "A command that was refused."
references:
  - "https://redis.io/docs/latest/commands/"
fix:
  - advice:
      - text: Find out why {client} sent the command. If the command is still in effect, undo it.
        rcdoctor: scan {node}
cases:
  promoted:
    title: A replica was promoted by hand while its master was down
    severity: notice
    basis: observation
    subjects: { node: node, old: node }
    sql: |
      SELECT a.node AS node, a.client AS client, a.at AS at, a.frame AS frame, a.stream AS stream,
        a.command || ' ' || a.name AS typed, r.master AS old
      FROM traffic_action AS a
      JOIN resync AS r ON r.replica = host_of(a.node) AND COALESCE(r.replica_port = port_of(a.node), 1)
      JOIN traffic_outage AS o ON o.node = r.master AND a.seconds BETWEEN o.began_s AND COALESCE(o.ended_s, 1e9)
      WHERE a.name = 'no one' AND a.by_sentinel IS NOT 1 AND a.refusal IS NULL
      GROUP BY a.node
    message: "{node:node} was promoted by {client} at {at:time}, while its master {old:node} was down"
    impact: "Any writes that the old master had not replicated are lost."
    symptom_of: [responses]
    may_cause: []
    fix:
      - advice:
          - text: Before you start {old} again, configure it as a replica of {node}.
  interrupted:
    basis: observation
    optional: [traffic_command, flow]
    parameters:
      milliseconds: { default: 500, unit: "ms", meaning: "request latency at which a node is considered paused" }
    sql: |
      WITH trouble AS (
        SELECT s.node AS node, 'waits' AS kind, s.began_at AS at, s.request_frame AS frame, 1 AS count
        FROM slow_request AS s
        WHERE s.ms >= :milliseconds AND s.command NOT IN ('CLIENT PAUSE', 'DEBUG SLEEP', 'SAVE', 'SHUTDOWN')
        UNION ALL
        SELECT f.server, 'waits', f.last_at, f.unanswered_frame, f.unanswered FROM flow AS f
        WHERE f.closed_by = 'client' AND f.unanswered > 0
          AND f.unanswered_command NOT IN ('CLIENT PAUSE', 'DEBUG SLEEP', 'SAVE', 'SHUTDOWN')
        UNION ALL
        SELECT o.node, 'gone', o.began_at, o.frame, o.attempts FROM traffic_outage AS o
        WHERE o.was_up = 1 AND (o.ended_at IS NULL OR o.requests > 1)
      ),
      -- Attribute each delay or outage to the most recent admin command that was still in effect at the time.
      caused AS (
        SELECT a.node AS node, a.client AS client, MAX(a.at) AS at, a.frame AS frame, a.stream AS stream,
          a.command || COALESCE(' ' || a.name, '') || COALESCE(' ' || a.value, '') AS typed, f.outcome AS outcome,
          t.count AS count, t.frame AS first_frame
        FROM traffic_action AS a
        JOIN effect AS f ON f.command = a.command AND (f.name IS NULL OR f.name = a.name)
        JOIN trouble AS t ON t.kind = f.kind AND t.node = a.node
        LEFT JOIN traffic_command AS c ON (c.client, c.node, c.command) = (a.client, a.node, a.command)
        WHERE a.refusal IS NULL AND t.at >= a.at AND (JULIANDAY(t.at) - JULIANDAY(a.at)) * 86400 <= CASE
          WHEN a.command = 'CLIENT PAUSE' THEN a.value / 1e3 WHEN a.command = 'DEBUG SLEEP' THEN a.value * 1.0
          -- Most commands delay clients only while they run, but CONFIG SET can cause delays at any later time.
          WHEN a.command <> 'CONFIG SET' AND c.replies = c.calls THEN c.max_us / 1e6 ELSE 1e9 END
        GROUP BY t.node, t.kind, t.frame
      )
      SELECT d.node AS node, d.client AS client, d.at AS at, d.frame AS frame, d.stream AS stream, d.typed AS typed,
        d.outcome AS outcome, SUM(d.count) AS count, MIN(d.first_frame) AS first_frame
      FROM caused AS d
      GROUP BY d.node, d.typed HAVING SUM(d.count) >= 2
  keys_deleted:
    basis: observation
    sql: |
      SELECT a.node AS node, a.client AS client, a.at AS at, a.frame AS frame, a.stream AS stream,
        a.command || COALESCE(' ' || a.name, '') || COALESCE(' ' || a.target, '') AS typed,
        'misses' AS outcome, SUM(a.misses_after) AS count, MIN(a.frame) AS first_frame
      FROM traffic_action AS a
      WHERE a.command IN ('FLUSHALL', 'FLUSHDB', 'SWAPDB', 'REPLICAOF', 'SLAVEOF')
        AND a.by_sentinel IS NOT 1 AND a.refusal IS NULL AND a.name IS NOT 'no one'
        -- If reads miss far more often after one of these commands, the command probably removed the keys.
        AND MIN(a.reads_before, a.reads_after) >= 10
        AND a.misses_before * 4 < a.reads_before AND a.misses_after * 2 >= a.reads_after
      GROUP BY a.node, typed
    fix:
      - advice:
          - text: Back up the RDB and AOF files now, before the next save or rewrite. Deleted keys can only be restored
              from those files or an older backup.
          - text: Check the node's role and remaining keys, and find out why {client} sent the command.
            run: ROLE
          - run: INFO keyspace
  clients_killed:
    basis: observation
    sql: |
      -- Count the connections of other clients that the server closed immediately after CLIENT KILL.
      SELECT a.node AS node, MIN(a.client) AS client, MIN(a.at) AS at, MIN(a.frame) AS frame, MIN(a.stream) AS stream,
        a.command || COALESCE(' ' || a.name, '') || COALESCE(' ' || a.target, '') AS typed,
        'disconnects' AS outcome, COUNT(DISTINCT f.stream) AS count, MIN(f.last_frame) AS first_frame
      FROM traffic_action AS a
      JOIN flow AS f ON f.server = a.node AND f.client_host <> a.client AND f.last_frame > a.frame
        AND (f.last_frame < a.frame + 20 OR SUBSTR(f.last_at, 1, 19) = SUBSTR(a.at, 1, 19))
      WHERE a.command = 'CLIENT KILL' AND a.by_sentinel IS NOT 1 AND a.refusal IS NULL
        AND f.closed_by = 'server' AND f.said_quit = 0
      GROUP BY a.node, typed HAVING COUNT(DISTINCT f.stream) >= 2
    fix:
      - advice:
          - text: Find the job on {client} that kills connections, and stop the job or narrow its filter.
  keys_stranded:
    basis: observation
    sql: |
      -- Find migrations that were aborted with CLUSTER SETSLOT STABLE and left migrated keys on the target.
      SELECT a.node AS node, a.client AS client, a.at AS at, a.frame AS frame, a.stream AS stream,
        a.command || ' ' || a.name || COALESCE(' ' || a.value, '') AS typed,
        'stranded' AS outcome, SUM(c.calls) AS count, MIN(a.frame) AS first_frame
      FROM traffic_action AS a
      JOIN traffic_command AS c ON c.node = a.node AND c.command = 'RESTORE-ASKING' AND c.errors < c.calls
        AND c.last_frame < a.frame
      WHERE a.command = 'CLUSTER SETSLOT' AND a.name = 'stable' AND a.refusal IS NULL
        AND NOT EXISTS (SELECT 1 FROM traffic_action AS o WHERE o.command = a.command AND o.name = 'node')
        AND NOT EXISTS (SELECT 1 FROM traffic_command AS m WHERE m.node = a.node AND m.command = 'MIGRATE')
      GROUP BY a.node, typed HAVING SUM(c.calls) >= 2
    fix:
      - advice:
          - text: The keys are still on the node. Preview the repair, which moves the keys back to the node that owns
              their slot.
            rcdoctor: fix {node}
