title: One slot holds most keys of a master
severity: warning
applies: ">=3.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, c.fullest_slot AS slot, c.fullest_keys AS slot_keys, c.keys AS keys, c.fullest_keys * 100 / c.keys AS percent
  FROM key_census AS c
  WHERE c.keys >= 1000 AND c.fullest_keys * 2 > c.keys AND c.owned_slots >= 10
    -- Where each master has such a slot somebody meant it so, as redis-benchmark does.
    AND (SELECT COUNT(*) FROM key_census AS o WHERE o.keys >= 1000 AND o.fullest_keys * 2 > o.keys) * 2 <= (SELECT COUNT(*) FROM shard)
message: "slot {slot} has {percent} % of all keys of {node:node} ({slot_keys:number}): their names share one hash tag"
impact: "a slot can't be split: neither more shards nor a reshard takes load or memory off this node"
explain: |
  Only the text between the first braces of a name decides the slot, so keys with the same tag always stay together. Hash
  tags are for a few keys that must change together, one user's for example. A tag that all keys have turns the cluster into one server.
  By hand: CLUSTER KEYSLOT for some keys; CLUSTER COUNTKEYSINSLOT.
explains:
  - slots/data-unbalanced
  - memory/oom-noeviction
  - memory/maxmemory-near
  - memory/evictions-running
  - memory/volatile-policy-without-ttl
  - clients/hot-key-or-slot
  - clients/cpu-saturated
  - clients/hot-node
evidence:
  - { source: "{node:node} CLUSTER COUNTKEYSINSLOT {slot}", text: "{slot_keys:number} of {keys:number}" }
falsepositives:
  - "One tag for each master, as redis-benchmark --cluster uses: then no master stands out."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Sample some of the names, then give big groups finer tags, for example one for each user:
        redis-cli -u redis://{node} CLUSTER GETKEYSINSLOT {slot} 10
      Until then only more memory for this node, or fewer keys, helps.
tests:
  - name: all keys have one tag
    given:
      key_census: [{ node: "h:1", keys: 74299, owned_keys: 74299, owned_slots: 5461, fullest_slot: 7, fullest_keys: 74290 }]
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
    expect: [{ node: "h:1", slot: 7, percent: 99 }]
  - name: a tag for each master
    given:
      key_census:
        - { node: "h:1", keys: 9000, owned_keys: 9000, owned_slots: 5461, fullest_slot: 0, fullest_keys: 9000 }
        - { node: "h:2", keys: 9000, owned_keys: 9000, owned_slots: 5461, fullest_slot: 5461, fullest_keys: 9000 }
      shard: [{ master: "h:1" }, { master: "h:2" }]
    expect: []
  - name: spread evenly
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
      key_census: [{ node: "h:1", keys: 74299, owned_keys: 74299, owned_slots: 5461, fullest_slot: 7, fullest_keys: 30 }]
    expect: []
