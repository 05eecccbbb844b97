title: Sentinels fail over repeatedly
severity: error
basis: observation
data_loss: true
key: [master]
subjects: { master: shard }
sql: |
  WITH switched AS (
    SELECT t.node AS node, m.name AS name, t.age_seconds AS age_seconds, t.text AS text
    FROM timeline AS t
    JOIN sentinel_master AS m ON m.node = t.node AND (t.peer = m.master
      OR t.peer IN (SELECT r.replica FROM sentinel_replica AS r WHERE r.node = m.node AND r.name = m.name))
    WHERE t.kind = 'master-switched' AND t.age_seconds < 600
  ),
  counted AS (
    SELECT s.node AS node, s.name AS name, COUNT(*) AS times, MIN(s.age_seconds) AS age_seconds, s.text AS text
    FROM switched AS s GROUP BY s.node, s.name
  )
  SELECT m.master AS master, m.name AS name, c.node AS node, MAX(c.times - COALESCE(p.recent_failovers, 0)) AS times,
    m.down_after_ms AS down_after_ms, c.text AS text, MAX(30000, COALESCE(m.down_after_ms, 0) * 2) AS wanted_ms,
    (SELECT GROUP_CONCAT(w.node, ' ') FROM sentinel_master AS w WHERE w.name = m.name) AS nodes
  FROM counted AS c
  JOIN sentinel_master AS m ON m.node = c.node AND m.name = c.name
  LEFT JOIN maintenance AS p ON p.node = c.node
  WHERE c.times - COALESCE(p.recent_failovers, 0) >= 3
  GROUP BY m.name
message: "The Sentinels performed {times} failovers of the master \"{name}\" within ten minutes"
impact: "Each failover causes a few seconds of downtime, and loses the writes that were not yet replicated."
words:
  proof: { announced: was promoted, inferred: was probably promoted }
explain: |
  Repeated failovers mean that healthy servers appear to be down. Typical causes are pauses (slow commands, fork,
  swapping, VM migration) longer than down-after-milliseconds, or packet loss. Requested failovers of a working
  master are not counted.
  To check manually: run grep -e +sdown -e +switch-master on a Sentinel's log.
breaks: [routing]
explains: [replication/two-masters]
evidence:
  - { source: "{node:node} log", text: "{text}" }
falsepositives:
  - "A planned restart of all servers, one at a time, without a failover before the master is stopped."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: See what triggered each failover.
        grep_log: sdown|switch-master|user requested FAILOVER
      - text: Find out whether the servers stall.
        rcdoctor: why slow {master}
      - text: Give the master more time to reply.
        on: nodes
        run: SENTINEL SET {name} down-after-milliseconds {wanted_ms}
cases:
  capture:
    title: Sentinel promoted a replica to master
    severity: notice
    basis: observation
    subjects: { master: node, old: node }
    optional: [traffic_sentinel, traffic_command, flow]
    sql: |
      SELECT n.master AS master, o.master AS old, MIN(n.first_at) AS at, n.first_frame AS frame, 'announced' AS proof
      FROM traffic_sentinel AS n
      JOIN traffic_sentinel AS o ON o.name = n.name AND o.master <> n.master AND o.config_epoch = (
        SELECT MAX(p.config_epoch) FROM traffic_sentinel AS p WHERE p.name = n.name AND p.config_epoch < n.config_epoch)
      -- A Sentinel that still announces an old master after the others have switched shows no new failover.
      WHERE o.first_frame < (SELECT MIN(p.first_frame) FROM traffic_sentinel AS p
        WHERE p.name = n.name AND p.config_epoch = n.config_epoch)
      GROUP BY n.master
      UNION ALL
      -- A client's host sees no hello messages, but sees the client lose a server, ask Sentinel and write elsewhere.
      SELECT n.node, o.node, MIN(n.first_at), n.first_frame, 'inferred'
      FROM traffic_command AS s
      JOIN traffic_command AS o ON o.client = s.client AND o.writes = 1 AND o.last_frame < s.last_frame
      JOIN traffic_command AS n ON n.client = s.client AND n.writes = 1 AND n.errors < n.replies
        AND n.first_frame > MAX(o.last_frame, s.first_frame)
      WHERE s.command LIKE 'SENTINEL%' AND NOT EXISTS (SELECT 1 FROM traffic_sentinel AS t)
        AND EXISTS (SELECT 1 FROM flow AS f WHERE f.server = o.node AND f.last_frame >= o.last_frame
          AND (f.closed_by = 'server' AND f.said_quit = 0 OR f.unanswered > 0 AND f.closed_by = 'client'))
        AND NOT EXISTS (SELECT 1 FROM traffic_command AS w WHERE w.client = s.client AND w.writes = 1
          AND (w.node = n.node AND w.first_frame <= o.last_frame OR w.node = o.node AND w.last_frame > n.first_frame))
      GROUP BY o.node
    message: "{master:node} {proof} by Sentinel in place of {old:node} (first seen at {at:time})"
    impact: "Any writes that the old master had not replicated are lost."
    symptom_of: [responses, connections]
    breaks: []
    explains: []
    evidence: [{ source: "{master:node}, {at}", text: "first seen as the master in frame {frame}" }]
    fix:
      - advice:
          - text: Check that the old master has rejoined as a replica.
            on: master
            run: INFO replication
