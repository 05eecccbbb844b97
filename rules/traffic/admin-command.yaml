title: An admin command caused the problem
severity: error
applies: ">=3.0"
key: [node, typed]
subjects: { node: node, client: about }
parameters:
  milliseconds: { default: 500, unit: "ms", meaning: "wait of a client from which a node counts as paused" }
sql: |
  WITH trouble AS (
    SELECT e.node AS node, e.code AS kind, MIN(e.first_at) AS at, MIN(e.first_frame) AS frame, SUM(e.count) AS count
    FROM traffic_error AS e GROUP BY e.node, e.code
    UNION ALL
    SELECT l.node, l.outcome, MIN(l.first_at), MIN(l.first_frame), SUM(l.count) FROM traffic_login AS l GROUP BY l.node, l.outcome
    UNION ALL
    SELECT s.node, 'waits', MIN(s.began_at), MIN(s.request_frame), COUNT(*) FROM slow_request AS s
    WHERE s.ms >= :milliseconds AND s.command NOT IN ('CLIENT PAUSE', 'DEBUG SLEEP', 'SAVE', 'SHUTDOWN') GROUP BY s.node
    UNION ALL
    SELECT o.node, 'gone', o.began_at, o.frame, o.attempts FROM traffic_outage AS o WHERE o.was_up = 1 AND (o.ended_at IS NULL OR o.requests > 1)
    UNION ALL
    -- Other clients whose connections ended right after a CLIENT KILL.
    SELECT f.server, 'cut', f.last_at, f.last_frame, 1 FROM flow AS f
    JOIN traffic_action AS k ON k.node = f.server AND k.command = 'CLIENT KILL' AND k.client <> f.client_host AND f.last_frame > k.frame
      AND (f.last_frame < k.frame + 20 OR SUBSTR(f.last_at, 1, 19) = SUBSTR(k.at, 1, 19))
    WHERE f.closed_by = 'server' AND f.said_quit = 0
    GROUP BY f.stream
    UNION ALL
    -- Two nodes that send clients to each other.
    SELECT r.node, 'circle', MIN(r.first_at), MIN(r.first_frame), SUM(r.count) FROM redirect AS r
    JOIN redirect AS b ON b.client = r.client AND b.slot = r.slot AND b.node = r.target AND b.target = r.node AND b.kind = 'moved'
    WHERE r.kind = 'moved' AND r.count >= 2 AND b.count >= 2
      -- A slot that is moved and moved back redirects both ways, too, but not at the same time.
      AND COALESCE(r.first_frame < b.last_frame AND b.first_frame < r.last_frame, 1)
    GROUP BY r.node
    UNION ALL
    -- A migration was called off after keys had arrived, and none went back.
    SELECT a.node, 'stranded', a.at, a.frame, c.calls FROM traffic_action AS a
    JOIN traffic_command AS c ON c.node = a.node AND c.command = 'RESTORE-ASKING' AND c.errors < c.calls AND c.last_frame < a.frame
    WHERE a.command = 'CLUSTER SETSLOT' AND a.name = 'stable'
      AND NOT EXISTS (SELECT 1 FROM traffic_action AS o WHERE o.command = a.command AND o.name = 'node')
      AND NOT EXISTS (SELECT 1 FROM traffic_command AS m WHERE m.node = a.node AND m.command = 'MIGRATE')
    UNION ALL
    -- Reads that found nothing were few before.
    SELECT a.node, 'misses', a.at, a.frame, a.misses_after FROM traffic_action AS a
    WHERE a.reads_before >= 10 AND a.reads_after >= 10
      AND a.misses_after * 2 >= a.reads_after AND a.misses_before * 4 < a.reads_before
  ),
  -- Which command can cause what, at its own node or anywhere in the cluster.
  effect(command, name, kind, outcome, everywhere) AS (
    VALUES ('REPLICAOF', NULL, 'READONLY', 'it refuses writes', 0), ('SLAVEOF', NULL, 'READONLY', 'it refuses writes', 0),
      ('REPLICAOF', NULL, 'MASTERDOWN', 'it refuses reads', 0), ('SLAVEOF', NULL, 'MASTERDOWN', 'it refuses reads', 0),
      ('FAILOVER', NULL, 'READONLY', 'it refuses writes', 0), ('CONFIG SET', 'replica-serve-stale-data', 'MASTERDOWN', 'it refuses reads', 0),
      ('REPLICAOF', NULL, 'misses', 'reads find nothing', 0), ('SLAVEOF', NULL, 'misses', 'reads find nothing', 0),
      ('FLUSHALL', NULL, 'misses', 'reads find nothing', 0), ('FLUSHDB', NULL, 'misses', 'reads find nothing', 0),
      ('SWAPDB', NULL, 'misses', 'reads find nothing', 0),
      ('CONFIG SET', 'maxmemory', 'OOM', 'its memory counts as full', 0), ('CONFIG SET', 'maxmemory-policy', 'OOM', 'its memory counts as full', 0),
      ('CONFIG SET', 'min-replicas-to-write', 'NOREPLICAS', 'it has too few replicas to write', 0),
      ('CONFIG SET', 'min-replicas-max-lag', 'NOREPLICAS', 'it has too few replicas to write', 0),
      ('CONFIG SET', 'dir', 'MISCONF', 'it can''t save', 0), ('CONFIG SET', 'dbfilename', 'MISCONF', 'it can''t save', 0),
      ('CONFIG SET', 'save', 'MISCONF', 'it can''t save', 0), ('BGSAVE', NULL, 'MISCONF', 'it can''t save', 0),
      ('CONFIG SET', 'maxclients', 'too_many_clients', 'it rejects clients', 0),
      ('CONFIG SET', 'protected-mode', 'protected', 'it rejects clients', 0), ('CONFIG SET', 'bind', 'gone', 'nobody can connect', 0),
      ('CONFIG SET', 'port', 'gone', 'nobody can connect', 0), ('CONFIG SET', 'requirepass', 'NOAUTH', 'clients can''t log in', 0),
      ('CONFIG SET', 'requirepass', 'WRONGPASS', 'clients can''t log in', 0),
      ('CONFIG SET', 'cluster-require-full-coverage', 'CLUSTERDOWN', 'the cluster refuses requests', 1),
      ('ACL SETUSER', NULL, 'NOPERM', 'clients lack permissions', 0), ('ACL LOAD', NULL, 'NOPERM', 'clients lack permissions', 0),
      ('ACL SETUSER', NULL, 'WRONGPASS', 'clients can''t log in', 0), ('ACL LOAD', NULL, 'WRONGPASS', 'clients can''t log in', 0),
      ('ACL DELUSER', NULL, 'WRONGPASS', 'clients can''t log in', 0), ('ACL SETUSER', NULL, 'NOAUTH', 'clients can''t log in', 0),
      ('ACL DELUSER', NULL, 'NOAUTH', 'clients can''t log in', 0), ('ACL LOAD', NULL, 'NOAUTH', 'clients can''t log in', 0),
      ('CLUSTER SETSLOT', 'stable', 'stranded', 'keys that had moved there are unreachable', 0),
      ('FUNCTION FLUSH', NULL, 'ERR', 'scripts are missing', 0), ('FUNCTION DELETE', NULL, 'ERR', 'scripts are missing', 0),
      ('SCRIPT FLUSH', NULL, 'NOSCRIPT', 'scripts are missing', 0),
      ('CLIENT PAUSE', NULL, 'waits', 'its clients wait', 0), ('DEBUG SLEEP', NULL, 'waits', 'its clients wait', 0),
      ('CLIENT KILL', NULL, 'cut', 'its client connections drop', 0), ('SAVE', NULL, 'waits', 'its clients wait', 0), ('SHUTDOWN', NULL, 'gone', 'nobody can connect', 0), ('DEBUG', NULL, 'gone', 'nobody can connect', 0),
      ('DEBUG SEGFAULT', NULL, 'gone', 'nobody can connect', 0),
      ('CLUSTER RESET', NULL, 'CLUSTERDOWN', 'the cluster refuses requests', 1), ('CLUSTER FORGET', NULL, 'CLUSTERDOWN', 'the cluster refuses requests', 1),
      ('CLUSTER DELSLOTS', NULL, 'CLUSTERDOWN', 'the cluster refuses requests', 1),
      ('CLUSTER DELSLOTSRANGE', NULL, 'CLUSTERDOWN', 'the cluster refuses requests', 1),
      ('CLUSTER FLUSHSLOTS', NULL, 'CLUSTERDOWN', 'the cluster refuses requests', 1),
      ('CLUSTER SETSLOT', 'node', 'CLUSTERDOWN', 'the cluster refuses requests', 1),
      ('CLUSTER SETSLOT', 'node', 'circle', 'clients are redirected in a loop', 1), ('SHUTDOWN', NULL, 'CLUSTERDOWN', 'the cluster refuses requests', 1)
  )
  SELECT a.node AS node, a.client AS client,
    a.command || COALESCE(' ' || a.name, '') || COALESCE(' ' || a.value, '') || COALESCE(' ' || a.target, '') || COALESCE(' ' || b.node, '') AS typed,
    a.at AS at, a.frame AS frame, a.stream AS stream, f.outcome AS outcome, SUM(t.count) AS count, MIN(t.frame) AS first_frame
  FROM traffic_action AS a
  JOIN effect AS f ON f.command = a.command AND (f.name IS NULL OR f.name = a.name)
  JOIN trouble AS t ON t.kind = f.kind AND (t.node = a.node OR f.everywhere = 1) AND t.at >= a.at
  -- The node that CLUSTER FORGET and others name by its id.
  LEFT JOIN bus_node AS b ON b.id = a.subject_id
  WHERE a.by_sentinel IS NOT 1 AND a.refusal IS NULL AND a.name IS NOT 'no one'
    -- The last one before it counts.
    AND NOT EXISTS (
      SELECT 1 FROM traffic_action AS l
      WHERE l.node = a.node AND l.command = a.command AND l.name IS a.name AND l.refusal IS NULL AND l.frame > a.frame AND l.at <= t.at
    )
  GROUP BY a.node, typed, f.outcome
  HAVING SUM(t.count) >= 2
  -- Of several outcomes of one command, the most frequent is reported.
  ORDER BY SUM(t.count) DESC
message: "{client} sent {node:node} {typed} at {at:time}, and since then {outcome}: {count:plural(time)}, first in frame {first_frame}"
impact: "it can happen again as long as {client} may send this command"
explain: |
  The problem began after this command and matches its effect. Such commands come from a person, a script or a
  tool on that host: a wrong terminal, a wrong address, a value without its unit, a job that was meant for another server.
explains:
  - traffic/moved-loop
  - traffic/wrong-node
  - traffic/moved-no-refresh
  - traffic/slot-claimed-twice
  - traffic/readonly-writes
  - traffic/empty-copy
  - traffic/masterdown
  - traffic/out-of-memory
  - traffic/noreplicas
  - traffic/misconf
  - traffic/too-many-clients
  - traffic/protected-mode
  - traffic/noauth
  - traffic/wrong-password
  - traffic/masterauth-wrong
  - traffic/masterauth-missing
  - traffic/replica-no-permission
  - traffic/acl-denied
  - traffic/noscript
  - traffic/server-stall
  - traffic/slow-command
  - traffic/blocked-by-command
  - traffic/bus-slow
  - traffic/pfail
  - traffic/lonely-suspicion
  - traffic/node-failed
  - traffic/failover
  - traffic/no-candidate
  - traffic/server-gone
  - traffic/connect-refused
  - traffic/clusterdown
  - traffic/cluster-state-down
  - traffic/slots-uncovered
  - traffic/slot-not-served
  - traffic/came-back-as-another
  - traffic/slots-of-lost-id
  - traffic/dangerous-command
  - traffic/connection-churn
  - traffic/backlog-too-small
  - traffic/full-resync-loop
  - traffic/keys-missing
evidence:
  - { source: "{client} to {node:node}, {at}", text: "{typed}: frame {frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A failover by Sentinel, which sends REPLICAOF, too."
  - "A problem that existed before."
  - "A command that was refused."
references:
  - "https://redis.io/docs/latest/commands/"
fix:
  - advice: |
      Find out why {client} sent it, and undo that one command if its effect lasts.
      If it deleted keys, they are only in a backup: back up the RDB and AOF files before the next save.
        redis-cli -u redis://{node} ROLE
        redis-cli -u redis://{node} INFO keyspace
tests:
  - name: a master was made a replica
    given:
      traffic_action: [{ client: 10.0.0.5, node: "10.0.0.1:6379", command: REPLICAOF, target: "10.0.0.9:6379", at: "2026-12-17T17:40:12.000000Z", frame: 20, stream: 4 }]
      traffic_error: [{ client: 10.0.0.7, node: "10.0.0.1:6379", command: SET, code: READONLY, count: 9, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 30 }]
    expect: [{ node: "10.0.0.1:6379", client: 10.0.0.5, typed: "REPLICAOF 10.0.0.9:6379", outcome: it refuses writes, count: 9, first_frame: 30 }]
  - name: trouble from before, another setting, a refused command, a Sentinel, another node
    given:
      traffic_action:
        - { client: 10.0.0.5, node: "10.0.0.1:6379", command: CONFIG SET, name: maxmemory, value: 1mb, at: "2026-12-17T17:40:12.000000Z", frame: 20 }
        - { client: 10.0.0.5, node: "10.0.0.2:6379", command: CONFIG SET, name: maxclients, value: "9", at: "2026-12-17T17:40:12.000000Z", frame: 21 }
        - { client: 10.0.0.5, node: "10.0.0.3:6379", command: CONFIG SET, name: maxmemory, value: x, refusal: ERR, at: "2026-12-17T17:40:12.000000Z", frame: 22 }
        - { client: 10.0.0.6, node: "10.0.0.4:6379", command: SLAVEOF, target: "10.0.0.5:6379", by_sentinel: 1, at: "2026-12-17T17:40:12.000000Z", frame: 23 }
        - { client: 10.0.0.5, node: "10.0.0.6:6379", command: REPLICAOF, name: no one, at: "2026-12-17T17:40:12.000000Z", frame: 24 }
      traffic_error:
        - { client: 10.0.0.7, node: "10.0.0.1:6379", command: SET, code: OOM, count: 9, first_at: "2026-12-17T17:40:11.000000Z", first_frame: 10 }
        - { client: 10.0.0.7, node: "10.0.0.2:6379", command: SET, code: OOM, count: 9, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 30 }
        - { client: 10.0.0.7, node: "10.0.0.3:6379", command: SET, code: OOM, count: 9, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 31 }
        - { client: 10.0.0.7, node: "10.0.0.4:6379", command: SET, code: READONLY, count: 9, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 32 }
        - { client: 10.0.0.7, node: "10.0.0.6:6379", command: SET, code: READONLY, count: 9, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 33 }
    expect: []
  - name: slots were deleted, and another node refuses
    given:
      traffic_action: [{ client: 10.0.0.5, node: "10.0.0.1:7001", command: CLUSTER DELSLOTS, at: "2026-12-17T17:40:12.000000Z", frame: 20 }]
      traffic_error: [{ client: 10.0.0.7, node: "10.0.0.2:7001", command: SET, code: CLUSTERDOWN, count: 2, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 30 }]
    expect: [{ node: "10.0.0.1:7001", outcome: the cluster refuses requests }]
  - name: a slot was given away on one node only
    given:
      traffic_action: [{ client: 10.0.0.5, node: "10.0.0.1:7001", command: CLUSTER SETSLOT, name: node, value: "5", at: "2026-12-17T17:40:12.000000Z", frame: 20 }]
      redirect:
        - { client: 10.0.0.7, node: "10.0.0.1:7001", target: "10.0.0.2:7001", kind: moved, slot: 5, count: 9, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 30 }
        - { client: 10.0.0.7, node: "10.0.0.2:7001", target: "10.0.0.1:7001", kind: moved, slot: 5, count: 8, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 31 }
    expect: [{ typed: CLUSTER SETSLOT node 5, outcome: clients are redirected in a loop, count: 17 }]
  - name: all keys were deleted
    given:
      traffic_action:
        - { client: 10.0.0.5, node: "10.0.0.1:6379", command: FLUSHALL, at: "2026-12-17T17:40:12.000000Z", frame: 20, reads_before: 50, misses_before: 2, reads_after: 60, misses_after: 50 }
        - { client: 10.0.0.5, node: "10.0.0.2:6379", command: FLUSHALL, at: "2026-12-17T17:40:12.000000Z", frame: 20, reads_before: 50, misses_before: 20, reads_after: 60, misses_after: 50 }
        - { client: 10.0.0.5, node: "10.0.0.3:6379", command: FLUSHALL, at: "2026-12-17T17:40:12.000000Z", frame: 20, reads_before: 50, misses_before: 2, reads_after: 60, misses_after: 20 }
    expect: [{ node: "10.0.0.1:6379", outcome: reads find nothing, count: 50 }]
  - name: a script ends everybody's connections, once a second; elsewhere the server closes idle ones
    given:
      traffic_action:
        - { client: 10.0.0.5, node: "10.0.0.1:6379", command: CLIENT KILL, at: "2026-12-17T17:40:12.000000Z", frame: 20 }
        - { client: 10.0.0.5, node: "10.0.0.1:6379", command: CLIENT KILL, at: "2026-12-17T17:40:13.000000Z", frame: 40 }
        - { client: 10.0.0.5, node: "10.0.0.2:6379", command: CLIENT KILL, at: "2026-12-17T17:40:12.000000Z", frame: 20 }
      flow:
        - { stream: 1, client_host: 10.0.0.7, server: "10.0.0.1:6379", closed_by: server, said_quit: 0, last_at: "2026-12-17T17:40:12.100000Z", last_frame: 25 }
        - { stream: 2, client_host: 10.0.0.8, server: "10.0.0.1:6379", closed_by: server, said_quit: 0, last_at: "2026-12-17T17:40:13.100000Z", last_frame: 45 }
        - { stream: 3, client_host: 10.0.0.7, server: "10.0.0.2:6379", closed_by: server, said_quit: 0, last_at: "2026-12-17T17:40:22.000000Z", last_frame: 90 }
        - { stream: 4, client_host: 10.0.0.8, server: "10.0.0.2:6379", closed_by: server, said_quit: 0, last_at: "2026-12-17T17:40:23.000000Z", last_frame: 95 }
    expect: [{ node: "10.0.0.1:6379", typed: CLIENT KILL, outcome: its client connections drop, count: 2 }]
  - name: a pause, a stop, a limit
    given:
      traffic_action:
        - { client: 10.0.0.5, node: "10.0.0.1:6379", command: CLIENT PAUSE, value: "5000", at: "2026-12-17T17:40:12.000000Z", frame: 20 }
        - { client: 10.0.0.5, node: "10.0.0.2:6379", command: SHUTDOWN, at: "2026-12-17T17:40:12.000000Z", frame: 21 }
        - { client: 10.0.0.5, node: "10.0.0.3:6379", command: CONFIG SET, name: maxclients, value: "9", at: "2026-12-17T17:40:12.000000Z", frame: 22 }
      slow_request:
        - { client: 10.0.0.7, node: "10.0.0.1:6379", command: GET, ms: 4000.0, began_at: "2026-12-17T17:40:13.000000Z", request_frame: 30 }
        - { client: 10.0.0.8, node: "10.0.0.1:6379", command: GET, ms: 4000.0, began_at: "2026-12-17T17:40:13.000000Z", request_frame: 31 }
      traffic_outage: [{ node: "10.0.0.2:6379", began_at: "2026-12-17T17:40:13.000000Z", was_up: 1, seconds: 5.0, attempts: 7, frame: 40 }]
      traffic_login: [{ client: 10.0.0.7, node: "10.0.0.3:6379", outcome: too_many_clients, count: 5, first_at: "2026-12-17T17:40:13.000000Z", first_frame: 50 }]
    expect:
      - { node: "10.0.0.1:6379", typed: CLIENT PAUSE 5000, outcome: its clients wait, count: 2 }
      - { node: "10.0.0.2:6379", outcome: nobody can connect }
      - { node: "10.0.0.3:6379", typed: CONFIG SET maxclients 9 }
