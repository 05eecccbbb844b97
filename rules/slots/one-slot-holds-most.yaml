title: One slot holds most of a master's keys
severity: warning
for: cluster
key: [node, slot]
subjects: [node]
sql: |
  SELECT c.node AS node, c.fullest_slot AS slot, c.fullest_keys AS slot_keys, c.keys AS keys,
    c.fullest_keys * 100 / c.keys AS percent
  FROM key_census AS c
  WHERE c.keys >= 1000 AND c.fullest_keys * 2 > c.keys AND c.owned_slots >= 10
    -- Report nothing if most masters keep most of their keys in a single slot, because this layout is probably
    -- intended. For example, redis-benchmark uses one hash tag per master.
    AND (SELECT COUNT(*) FROM key_census AS o WHERE o.keys >= 1000 AND o.fullest_keys * 2 > o.keys) * 2
      <= (SELECT COUNT(*) FROM shard)
message: "Slot {slot} holds {percent}% of the keys on {node:node} ({slot_keys:number} keys), because these keys share a
  hash tag"
impact: "A slot cannot be split, so adding shards or resharding cannot spread its load or memory usage."
explain: |
  Only the text between the first braces of a key name determines the slot, so keys with the same tag always stay
  together. Hash tags are intended for small groups of keys that must change together, such as the keys of one user. If
  all keys share a tag, one server handles the entire workload. In a capture, nearly every request for the slot has a
  tag; key names are not kept.
  To check manually: run CLUSTER KEYSLOT for a few keys, and CLUSTER COUNTKEYSINSLOT for the resulting slot.
breaks: [memory, balance]
explains: [slots/data-unbalanced, memory/volatile-policy-without-ttl, clients/cpu-saturated, traffic/memory-filled]
replaces: [traffic/hash-tag]
evidence:
  - { source: "{node:node} CLUSTER COUNTKEYSINSLOT {slot}", text: "{slot_keys:number} of {keys:number}" }
falsepositives:
  - "There is one tag per master, as with redis-benchmark --cluster, so the masters are evenly loaded."
  - "A hot key has no hash tag. See hot-slot."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Find the hash tags with the most keys, and replace them with finer tags, such as one per user.
        rcdoctor: keys {node}
      - text: Until the tags are changed, make sure that the node has enough memory.
cases:
  capture:
    title: One hash tag receives a large share of the requests
    subjects: { slots: slots, node: node }
    parameters:
      requests: { default: 1000, unit: "requests", meaning: "minimum number of requests in the capture" }
      rate: { default: 1000, unit: "requests/s", meaning: "request rate below which a hash tag is considered harmless" }
      percent: { default: 25, unit: "%", meaning: "share of requests at which a hash tag is reported" }
    sql: |
      SELECT s.slot AS slot, CAST(s.slot AS TEXT) AS slots, MIN(s.node) AS node, SUM(s.tagged) AS requests,
        SUM(s.tagged) * 100 / t.total AS percent
      FROM traffic_slot AS s
      JOIN (SELECT SUM(reads + writes) AS total FROM traffic_slot) AS t
      LEFT JOIN (SELECT DISTINCT e.node AS node FROM traffic_error AS e WHERE e.code = 'OOM') AS filled
        ON filled.node = s.node
      WHERE t.total >= :requests OR filled.node IS NOT NULL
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
