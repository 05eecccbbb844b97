title: Sentinels have different settings for the same master
severity: warning
basis: observation
for: replication
predicts_startup: true
key: [name, setting]
subjects: { master: shard }
sql: |
  WITH held AS (
    SELECT m.name AS name, m.master AS master, m.node AS node, 'down-after-milliseconds' AS setting,
      m.down_after_ms AS value
    FROM sentinel_master AS m
    UNION ALL
    SELECT m.name, m.master, m.node, 'quorum', m.quorum FROM sentinel_master AS m
    UNION ALL
    SELECT m.name, m.master, m.node, 'failover-timeout', m.failover_timeout_ms FROM sentinel_master AS m
  ),
  counted AS (
    SELECT h.name AS name, h.master AS master, h.setting AS setting, h.value AS value, COUNT(*) AS sentinels,
      MIN(h.node) AS node, ROW_NUMBER() OVER (PARTITION BY h.name, h.master, h.setting ORDER BY COUNT(*) DESC,
        h.value) AS place
    FROM held AS h
    WHERE h.value IS NOT NULL
    GROUP BY h.name, h.master, h.setting, h.value
  )
  SELECT o.name AS name, o.master AS master, o.setting AS setting, o.node AS node, o.value AS value, u.value AS usual,
    u.node AS other, (SELECT GROUP_CONCAT(m.node, ' ') FROM sentinel_master AS m WHERE m.name = o.name) AS nodes
  FROM counted AS o
  JOIN counted AS u ON u.name = o.name AND u.master = o.master AND u.setting = o.setting AND u.place = 1
  WHERE o.place = 2
message: "{setting} for the master \"{name}\" is {value} on the Sentinel {node:node}, but is {usual} on {other:node}"
impact: "A failover may start late or not at all, depending on which Sentinel detects the failure first."
explain: |
  SENTINEL SET changes only the Sentinel that receives it. With different timeouts, one Sentinel considers the master
  down long before another agrees.
  To check manually: run SENTINEL MASTER NAME on each Sentinel.
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "{setting} {value}" }
  - { source: "{other:node} SENTINEL MASTER {name}", text: "{setting} {usual}" }
falsepositives:
  - "A change is being rolled out one Sentinel at a time."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Choose one value for {setting} (NEW_VALUE), and set it on all Sentinels.
        on: nodes
        run: SENTINEL SET {name} {setting} {NEW_VALUE}
