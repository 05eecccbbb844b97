title: A master holds a disproportionate share of the keys
severity: notice
basis: observation
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH total AS (
    SELECT SUM(n.keys) AS keys, SUM(s.slot_count) AS slots, COUNT(*) AS masters
    FROM shard AS s LEFT JOIN node AS n ON n.node = s.master
    -- A small or partly known dataset can look uneven by chance.
    HAVING COUNT(n.keys) = COUNT(*) AND SUM(n.keys) >= 1000
  )
  SELECT s.master AS node, n.keys AS keys, t.keys AS total, n.keys * 100 / t.keys AS percent,
    s.slot_count * 100 / t.slots AS slot_percent, c.fullest_slot AS slot, c.fullest_keys AS slot_keys,
    IIF(c.fullest_keys * 2 > n.keys, 'hash_tag', NULL) AS "case",
    -- The keys beyond what its slots would hold in an even distribution.
    100 - t.keys * s.slot_count * 100 / (t.slots * n.keys) AS share_percent
  FROM shard AS s
  JOIN node AS n ON n.node = s.master
  JOIN total AS t
  LEFT JOIN key_census AS c ON c.node = s.master
  -- Report a master that has more keys than the average master, and twice as many per slot as the other masters.
  WHERE n.keys * t.masters > t.keys AND n.keys * (t.slots - s.slot_count) >= 2 * (t.keys - n.keys) * s.slot_count
message: "{node:node} holds {percent}% of all keys, but owns only {slot_percent}% of the slots"
impact: "If the keys are of similar size, this master needs more memory than the other masters."
explain: |
  Keys with the same hash tag, the part in braces, map to the same slot. Hash tags are intended for small groups of keys
  that must change together, such as the keys of one user. If many keys share a tag, one master stores them all. A slot
  can be migrated, but it can't be split.
  To check manually: run DBSIZE on each master, and use CLUSTER COUNTKEYSINSLOT to find the largest slot.
breaks: [memory]
evidence:
  - { source: "{node:node} DBSIZE", text: "{keys} of {total} keys" }
  - { source: "{node:node} CLUSTER COUNTKEYSINSLOT {slot}", text: "{slot_keys:number}, the largest slot" }
falsepositives:
  - "A library such as a job queue keeps its keys in one slot on purpose, and the master has enough memory."
  - "The slots themselves are unevenly distributed. See slots-unbalanced."
references: ["redis/redis#2566", "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Find the hash tags with the most keys, and replace them with more specific tags, such as one per user.
        rcdoctor: keys {node}
cases:
  hash_tag:
    message: "{node:node} holds {percent}% of all keys"
    cause: "{slot_keys:number} keys have a hash tag that maps to slot {slot}"
    impact: "A slot cannot be split, so adding shards or resharding cannot spread these keys."
  capture:
    title: One hash tag receives a large share of the requests
    severity: warning
    basis: observation
    key: [node, slot]
    subjects: { slots: slots, node: node }
    parameters:
      requests: { default: 1000, unit: "requests", meaning: "minimum number of requests in the capture" }
      rate: { default: 1000, unit: "requests/s", meaning: "request rate below which a hash tag is considered harmless" }
      percent: { default: 25, unit: "%", meaning: "share of requests at which a hash tag is reported" }
    sql: |
      SELECT s.slot AS slot, CAST(s.slot AS TEXT) AS slots, MIN(s.node) AS node, SUM(s.tagged) AS requests,
        SUM(s.tagged) * 100 / t.total AS percent, SUM(s.tagged) * 100 / t.total AS share_percent
      FROM traffic_slot AS s
      JOIN (SELECT SUM(reads + writes) AS total FROM traffic_slot) AS t
      LEFT JOIN (SELECT DISTINCT e.node AS node FROM traffic_error AS e WHERE e.code = 'OOM') AS filled
        ON filled.node = s.node
      WHERE (t.total >= :requests OR filled.node IS NOT NULL)
        AND s.slot IN (SELECT g.slot FROM traffic_slot AS g WHERE g.tagged > 0)
      GROUP BY s.slot
      -- Different hash tags rarely map to the same slot.
      -- If 90% of a slot's requests use a hash tag, they probably all use the same tag.
      HAVING SUM(s.tagged) * 100 >= t.total * :percent AND SUM(s.tagged) * 10 >= SUM(s.reads + s.writes) * 9
        -- Report a busy slot only if it gets at least 80% of all requests, its request rate is high,
        -- or its node is out of memory.
        AND (MAX(filled.node) IS NOT NULL OR SUM(s.tagged) * 10 >= t.total * 8
          OR SUM(s.tagged) >= :rate * COALESCE((SELECT MAX(c.last_s) FROM traffic_command AS c), 0))
    message: "Keys with a hash tag in slot {slot} on {node:node} receive {percent}% of the captured key requests
      ({requests:plural(request)})"
    evidence:
      - { source: "{node:node}",
          text: "{requests:plural(request)} for keys with a tag in slot {slot}, {percent}% of all" }
    impact: "A slot cannot be split, so adding shards or resharding cannot spread its load."
    breaks: [memory, balance]
