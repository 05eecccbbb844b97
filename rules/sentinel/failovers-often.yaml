title: Sentinels fail over repeatedly
severity: error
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
