title: Sentinels are slow to detect a master failure
severity: warning
basis: observation
key: [name]
subjects: { master: shard }
optional: [sentinel_replica]
sql: |
  WITH monitored AS (
    SELECT m.*, n.state AS state,
      -- The timeout delays the failover only if a replica could be promoted.
      n.state = 'refused' AND m.down = 0 AND COALESCE(m.ok_reply_age_ms, 5000) >= 5000
        AND EXISTS (SELECT 1 FROM sentinel_replica AS r
          WHERE r.node = m.node AND r.name = m.name AND r.ok_reply_age_ms < 5000 AND r.priority > 0) AS is_waiting
    FROM sentinel_master AS m
    LEFT JOIN node AS n ON n.node = m.master
  )
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, MAX(m.down_after_ms) / 1000 AS seconds,
    m.state AS state, REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes,
    IIF(MAX(m.is_waiting), 'master_down', NULL) AS "case"
  FROM monitored AS m
  WHERE m.down_after_ms > 120000 OR m.down_after_ms > 30000 AND m.is_waiting
  GROUP BY m.name, m.master
message: >-
  The Sentinels take up to {seconds:duration} to detect a failure of the master "{name}" at {master:node}
  (down-after-milliseconds)
impact: "If the master fails, clients cannot write until the Sentinels have detected the failure and promoted a
  replica."
explain: |
  down-after-milliseconds is the time without a reply after which a server is considered down. The default is 30
  seconds, and many deployments use 5 seconds.
  Don't lower the value during an outage. Sentinel promotes no replica that has been disconnected for more than ten
  times this value, so a lower value can disqualify all replicas (Redis 7.2.11 and 8.6.2).
  To check manually: run SENTINEL MASTER NAME.
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "down-after-milliseconds {seconds}000" }
  - { source: "connect to {master:address}", text: "{state}" }
falsepositives:
  - "A master that takes a long time to restart and must not be failed over during a restart."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: While the master is up, lower the timeout on each Sentinel.
        on: nodes
        run: SENTINEL SET {name} down-after-milliseconds 10000
cases:
  master_down:
    impact: "The master is down now, and the Sentinels have not yet started a failover."
    breaks: [sentinel_failover]
    fix:
      - advice:
          - text: Start the failover now. Don't lower down-after-milliseconds until the group has a master again,
              because the Sentinels might then consider all replicas too stale.
            run: SENTINEL FAILOVER {name}
