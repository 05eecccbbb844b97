title: A slow command can make the Sentinels consider the master down
severity: warning
basis: observation
data_loss: true
key: [name]
subjects: { server: node, master: shard }
optional: [timeline]
sql: |
  WITH watched AS (
    SELECT m.node AS node, m.name AS name, m.master AS server FROM sentinel_master AS m
    UNION
    SELECT r.node, r.name, r.replica FROM sentinel_replica AS r WHERE r.priority IS NOT 0
  ),
  pause AS (
    SELECT s.node AS node, s.command AS command, MAX(s.duration_us) / 1000 AS ms, s.age_seconds AS age_seconds
    FROM slow_entry AS s
    WHERE s.kind = 'slow' AND s.age_seconds < 3600
    GROUP BY s.node
  ),
  switched AS (
    SELECT t.node AS node, m.name AS name, t.age_seconds AS age_seconds
    FROM timeline AS t
    JOIN sentinel_master AS m ON m.node = t.node AND (t.peer = m.master
      OR t.peer IN (SELECT r.replica FROM sentinel_replica AS r WHERE r.node = m.node AND r.name = m.name))
    WHERE t.kind = 'master-switched' AND t.age_seconds < 600
  )
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, m.down_after_ms AS down_after_ms, p.node AS server,
    p.command AS command, MAX(p.ms) AS pause_ms, MAX(5000, MAX(p.ms) * 3) AS wanted_ms,
    REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes, IIF(COUNT(h.node) > 0, m.node, NULL) AS witness,
    IIF(COUNT(h.node) > 0, 'failed_over', NULL) AS "case"
  FROM sentinel_master AS m
  JOIN watched AS w ON w.node = m.node AND w.name = m.name
  JOIN pause AS p ON p.node = w.server AND p.ms > m.down_after_ms
  -- The slow log has the time at which the command ended, and the failover comes during the command or just after it.
  LEFT JOIN switched AS h ON h.node = m.node AND h.name = m.name
    AND h.age_seconds BETWEEN p.age_seconds - 15 AND p.age_seconds + p.ms / 1000 + 2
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
explains: [clients/slow-commands]
evidence:
  - { source: "{server:node} SLOWLOG GET", text: "{command} took {pause_ms:number} ms" }
  - { source: "{node:node} SENTINEL MASTER {name}", text: "down-after-milliseconds {down_after_ms}" }
  - { source: "{witness:node} log", text: "+switch-master {name}" }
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
    severity: error
    impact: "The Sentinels performed a failover at the time of that command. Such a failover loses writes."
    breaks: [sentinel_failover, routing]
    explains: [clients/slow-commands, clients/event-loop-blocked, topology/node-unresponsive,
      replication/replication-link-down, sentinel/failovers-often, sentinel/masters-differ,
      sentinel/server-out-of-reach]
