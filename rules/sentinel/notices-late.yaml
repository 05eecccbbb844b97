title: Sentinels are slow to detect a master failure
severity: warning
key: [name]
subjects: { master: shard }
sql: |
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, MAX(m.down_after_ms) / 1000 AS seconds,
    n.state AS state, REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes,
    IIF(n.state = 'refused', 'master_down', NULL) AS "case"
  FROM sentinel_master AS m
  LEFT JOIN node AS n ON n.node = m.master
  WHERE m.down_after_ms > 120000 OR (m.down_after_ms > 30000 AND n.state = 'refused' AND m.down = 0)
  GROUP BY m.name, m.master
message: >-
  The Sentinels take {seconds:duration} to detect a failure of the master "{name}" at {master:node}
  (down-after-milliseconds)
impact: "If the master fails, clients cannot write until the Sentinels have detected the failure and promoted a
  replica."
explain: |
  down-after-milliseconds is the time without a reply after which a server is considered down. The default is 30
  seconds, and many deployments use 5 seconds.
  To check manually: run SENTINEL MASTER NAME.
breaks: [sentinel_failover]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "down-after-milliseconds {seconds}000" }
  - { source: "connect to {master:node}", text: "{state}" }
falsepositives:
  - "A master that takes a long time to restart and must not be failed over during a restart."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Lower the timeout on each Sentinel. If the master is down, this starts a failover.
        on: nodes
        run: SENTINEL SET {name} down-after-milliseconds 10000
cases:
  master_down:
    impact: "The master is down now, and the Sentinels have not yet started a failover."
