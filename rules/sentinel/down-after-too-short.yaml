title: A slow command can make the Sentinels consider the master down
severity: error
data_loss: true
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
