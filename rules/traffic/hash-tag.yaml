title: One hash tag holds most of the requested keys
severity: warning
applies: ">=3.0"
key: [slot]
subjects: { slots: slots, node: node }
parameters:
  requests: { default: 1000, unit: "requests", meaning: "fewer of them say nothing about a share" }
  rate: { default: 1000, unit: "requests/s", meaning: "what burdens no node, whatever its share" }
  percent: { default: 25, unit: "%", meaning: "share of one tag from which it counts as too common" }
sql: |
  SELECT s.slot AS slot, CAST(s.slot AS TEXT) AS slots, MIN(s.node) AS node, SUM(s.tagged) AS requests, SUM(s.tagged) * 100 / t.total AS percent
  FROM traffic_slot AS s
  JOIN (SELECT SUM(reads + writes) AS total FROM traffic_slot) AS t
  LEFT JOIN (SELECT DISTINCT e.node AS node FROM traffic_error AS e WHERE e.code = 'OOM') AS filled ON filled.node = s.node
  WHERE t.total >= :requests OR filled.node IS NOT NULL
  GROUP BY s.slot
  -- Nearly all of the slot: two tags, or a tag and a key without one, meet in a slot by chance only.
  HAVING SUM(s.tagged) * 100 >= t.total * :percent AND SUM(s.tagged) * 10 >= SUM(s.reads + s.writes) * 9
    -- A low rate does no harm, unless the node is full or the other masters get next to nothing.
    AND (MAX(filled.node) IS NOT NULL OR SUM(s.tagged) * 10 >= t.total * 8
      OR SUM(s.tagged) >= :rate * COALESCE((SELECT MAX(c.last_s) FROM traffic_command AS c), 0))
message: "{percent} % of all requests with a key are for keys with a hash tag in slot {slot} of {node:node}: {requests:plural(request)}"
impact: "all keys with this tag stay on one node whatever is added to the cluster; its memory and CPU are the limit"
explain: |
  In a key with braces, only the text between them determines the slot. A tag is for the few keys that one command or transaction
  needs together, such as those of one user. One that the whole application shares ({app}:…, {prod}:…) reduces the cluster to one
  node. Key names are not kept; what counts is that nearly every request for this slot had a tag.
explains: [traffic/hot-slot, traffic/hot-node, traffic/out-of-memory, traffic/memory-filled]
evidence:
  - { source: "{node:node}", text: "{requests:plural(request)} for keys with a tag in slot {slot}, {percent} % of all" }
falsepositives:
  - "A hot key without a tag: hot-slot covers it."
  - "Many tags, each with its own slot."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      See which tag it is (rcdoctor pcap --include-user-data shows keys), and make it finer, for example with a user id in it:
        redis-cli -u redis://{node} CLUSTER GETKEYSINSLOT {slot} 10
tests:
  - name: a tag for everything
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 900, writes: 100, tagged: 1000 }]
    expect: [{ slot: 5, node: "10.0.0.1:7001", requests: 1000, percent: 100 }]
  - name: a quarter, at a master and its replica
    given:
      traffic_slot:
        - { node: "10.0.0.1:7001", slot: 5, reads: 100, writes: 50, tagged: 140 }
        - { node: "10.0.0.2:7001", slot: 5, reads: 120, writes: 0, tagged: 110 }
        - { node: "10.0.0.3:7001", slot: 6, reads: 730, writes: 0, tagged: 0 }
    expect: [{ slot: 5, requests: 250, percent: 25 }]
  - name: less than a quarter
    given:
      traffic_slot:
        - { node: "10.0.0.1:7001", slot: 5, reads: 249, writes: 0, tagged: 249 }
        - { node: "10.0.0.3:7001", slot: 6, reads: 751, writes: 0, tagged: 0 }
    expect: []
  - name: a hot key without a tag beside a tag
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 1000, writes: 0, tagged: 899 }]
    expect: []
  - name: few requests
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 900, writes: 99, tagged: 999 }]
    expect: []
