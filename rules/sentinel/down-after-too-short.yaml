title: A slow command can make the Sentinels consider the master down
severity: error
data_loss: true
applies: ">=3.0"
key: [name]
subjects: { server: node, master: shard }
sql: |
  WITH watched AS (
    SELECT m.node AS node, m.name AS name, m.master AS server FROM sentinel_master AS m
    UNION
    SELECT r.node, r.name, r.replica FROM sentinel_replica AS r
  ),
  pause AS (
    SELECT s.node AS node, s.command AS command, MAX(s.duration_us) / 1000 AS ms
    FROM slow_entry AS s
    WHERE s.kind = 'slow' AND s.age_seconds < 3600
    GROUP BY s.node
  ),
  happened AS (
    SELECT l.node AS node, l.recent_count - COALESCE(q.recent_failovers, 0) AS times
    FROM log_event AS l LEFT JOIN maintenance AS q ON q.node = l.node
    WHERE l.kind = 'sentinel-failover' AND l.age_seconds < 600
  )
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, m.down_after_ms AS down_after_ms, p.node AS server,
    p.command AS command, MAX(p.ms) AS pause_ms, MAX(5000, MAX(p.ms) * 3) AS wanted_ms,
    REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes, MAX(h.times) AS times,
    IIF(MAX(h.times) > 0, 'failed_over', NULL) AS "case"
  FROM sentinel_master AS m
  JOIN watched AS w ON w.node = m.node AND w.name = m.name
  JOIN pause AS p ON p.node = w.server AND p.ms > m.down_after_ms
  LEFT JOIN happened AS h ON h.node = m.node
  GROUP BY m.name
message: >-
  The command "{command}" blocked {server:node} for {pause_ms:number} ms, but the Sentinels consider the master "{name}"
  down after {down_after_ms:number} ms (down-after-milliseconds)
impact: "Each such command may cause an unnecessary failover, which loses writes."
explain: |
  A server runs one command at a time and does not reply to PING meanwhile. If a command takes longer than
  down-after-milliseconds, the Sentinels agree that the master is down, and promote a replica, although the master has
  not failed.
  To check manually: run SLOWLOG GET on the servers, and look for "+sdown" and "+switch-master" in a Sentinel's log.
breaks: [sentinel_failover, routing]
explains: [clients/slow-commands, clients/event-loop-blocked, topology/node-unresponsive,
  replication/replication-link-down, sentinel/failovers-often, sentinel/masters-differ, sentinel/server-out-of-reach]
evidence:
  - { source: "{server:node} SLOWLOG GET", text: "{command} took {pause_ms:number} ms" }
  - { source: "{node:node} SENTINEL MASTER {name}", text: "down-after-milliseconds {down_after_ms}" }
  - { source: "{node:node} log", text: "+switch-master {times} times" }
falsepositives:
  - "A command that an operator ran only once."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Give the master more time to reply.
        on: nodes
        run: SENTINEL SET {name} down-after-milliseconds {wanted_ms}
      - text: Find the client that sends the slow command, and split its work into shorter commands.
        on: server
        run: SLOWLOG GET 20
cases:
  failed_over:
    impact: "The Sentinels performed {times:plural(failover)} within ten minutes. Each failover loses writes."
tests:
  - name: a script of two seconds, and a timeout of half a second
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 500 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      slow_entry: [{ node: "h:2", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 20 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 5, age_seconds: 10, text: +switch-master }]
    expect: [{ name: main, server: "h:2", command: EVAL, pause_ms: 2100, wanted_ms: 6300, times: 5, case: failed_over }]
  - name: a server of another group
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 500 }
        - { node: "s:1", name: cache, master: "h:7", down_after_ms: 30000 }
      slow_entry: [{ node: "h:7", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 20 }]
    expect: []
  - name: long ago
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 500 }]
      slow_entry: [{ node: "h:1", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 9000 }]
    expect: []
  - name: a requested failover is not attributed to the pause
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 500 }]
      slow_entry: [{ node: "h:1", kind: slow, command: keys, duration_us: 900000, age_seconds: 5 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 1, age_seconds: 10 }]
      maintenance: [{ node: "s:1", recent_failovers: 1 }, { node: "s:2", recent_failovers: 0 }]
    expect: [{ times: 0 }]
