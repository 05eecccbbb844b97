title: Sentinels fail over repeatedly
severity: error
data_loss: true
key: [master]
subjects: { master: shard }
sql: |
  SELECT m.master AS master, MIN(m.name) AS name, l.node AS node,
    MAX(l.recent_count - COALESCE(p.recent_failovers, 0)) AS times, m.down_after_ms AS down_after_ms, l.text AS text,
    MAX(30000, COALESCE(m.down_after_ms, 0) * 2) AS wanted_ms,
    (SELECT GROUP_CONCAT(w.node, ' ') FROM sentinel_master AS w WHERE w.master = m.master) AS nodes
  FROM log_event AS l
  JOIN sentinel_master AS m ON m.node = l.node
  LEFT JOIN maintenance AS p ON p.node = l.node
  WHERE l.kind = 'sentinel-failover' AND l.age_seconds < 600 AND l.recent_count - COALESCE(p.recent_failovers, 0) >= 3
  GROUP BY m.master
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
