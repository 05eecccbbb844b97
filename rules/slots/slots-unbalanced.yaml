title: Slots are unevenly distributed
severity: notice
basis: observation
fix_kind: choice
for: cluster
key: []
subjects: [most]
sql: |
  WITH master AS (
    SELECT s.master AS node, s.slot_count AS slot_count FROM shard AS s
    UNION ALL
    -- A master that was just added counts as well, because a rebalance assigns slots to it.
    SELECT m.node, 0 FROM member AS m JOIN node AS n ON n.node = m.node
    WHERE m.role = 'master' AND m.slot_count = 0 AND m.observers > 0 AND n.slots_owned = 0 AND n.known_nodes > 1
  ),
  spread AS (
    SELECT MAX(s.slot_count) AS most_slots, MIN(s.slot_count) AS least_slots, 16384 / COUNT(*) AS share,
      (SELECT o.node FROM master AS o ORDER BY o.slot_count DESC, o.node LIMIT 1) AS most,
      (SELECT o.node FROM master AS o ORDER BY o.slot_count, o.node LIMIT 1) AS least, COUNT(*) AS owners,
      -- Report a difference of over 20% from the average. redis-cli rebalances at a difference of 2%, but a difference
      -- that small does not justify a reshard.
      MAX(s.slot_count) * 5 * SUM(s.slot_count > 0) > 16384 * 6 AS has_large,
      MIN(s.slot_count) * 5 * COUNT(*) < 16384 * 4 AS has_small
    FROM master AS s
    HAVING (has_large OR has_small) AND SUM(s.slot_count) = 16384 AND NOT EXISTS (SELECT 1 FROM open_slot AS o)
  )
  SELECT s.*,
    CASE WHEN NOT s.has_large THEN 'small_share' WHEN b.used_bytes * 4 < a.used_bytes * 3 THEN 'uneven_memory'
      END AS "case", 100 - b.used_bytes * 100 / a.used_bytes AS share_percent
  FROM spread AS s
  LEFT JOIN memory AS a ON a.node = s.most
  LEFT JOIN memory AS b ON b.node = s.least
message: "{most:node} owns {most_slots:plural(slot)}, compared with {share:number} per master in an even distribution"
impact: "This master gets more keys and load than the other masters, unless hash tags concentrate the keys
  elsewhere."
explain: |
  Unless hash tags are used, keys are distributed evenly over the slots. A master's share of the slots therefore
  determines its share of the data and load.
  To check manually: redis-cli --cluster info.
evidence:
  - { source: "CLUSTER NODES", text: "{most} {most_slots}, {least} {least_slots}" }
falsepositives:
  - "A reshard is running."
  - "Masters of different sizes, weighted on purpose."
  - "The cluster was balanced by memory, with rcdoctor rebalance --by memory."
references: ["redis/redis#2566", "redis/redis#4941"]
fix:
  - title: "rebalance the slots evenly across the masters"
    risk: disruptive
    procedure: share-slots
  - advice:
      - text: Review the plan, and rebalance the slots when traffic is low.
        rcdoctor: rebalance {most}
cases:
  # The slots explain a lack of memory only if the smallest master uses clearly less.
  uneven_memory:
    breaks: [memory]
  small_share:
    subjects: [least]
    message: "{least:node} owns {least_slots:plural(slot)}, compared with {share:number} per master in an even
      distribution"
    impact: "The other masters get more keys and load than this master."
