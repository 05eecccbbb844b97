title: One master gets nearly all requests
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
for: cluster
confirm: 2s
sql: |
  WITH load AS (
    SELECT s.master AS node, s.slot_count AS slots, r.per_second AS rate, SUM(r.per_second) OVER () AS total
    FROM shard AS s JOIN rate AS r ON r.node = s.master AND r.name = 'total_commands_processed'
  )
  SELECT l.node AS node, CAST(l.rate AS INTEGER) AS rate, CAST(l.rate * 100 / l.total AS INTEGER) AS percent, l.slots * 100 / 16384 AS slot_percent
  FROM load AS l
  WHERE l.rate >= 10000 AND l.rate > l.total * 0.9 AND l.slots <= 8192
message: "{node:node} gets {percent} % of all requests with {slot_percent} % of the slots: it has a hot key or hash tag"
impact: "this node limits the cluster, and more nodes will not help"
explain: |
  Keys spread evenly over slots, and so do requests, unless most of them ask for the same key or the same hash tag. Commands
  without a key that all clients send to one seed node look the same.
explains: []
evidence:
  - { source: "{node:node} INFO stats", text: "{rate:number} commands per second" }
falsepositives:
  - "A bulk load or benchmark against one node."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice: |
      Find the key, then cache it in the clients, read it from replicas, or split it:
        rcdoctor scan {node} --capture 5s --include-user-data
tests:
  - name: one works
    given:
      shard: [{ master: "h:1", slot_count: 8192 }, { master: "h:2", slot_count: 8192 }]
      rate:
        - { node: "h:1", name: total_commands_processed, per_second: 40000 }
        - { node: "h:2", name: total_commands_processed, per_second: 100 }
    expect: [{ node: "h:1", percent: 99 }]
  - name: both work
    given:
      shard: [{ master: "h:1", slot_count: 8192 }, { master: "h:2", slot_count: 8192 }]
      rate:
        - { node: "h:1", name: total_commands_processed, per_second: 40000 }
        - { node: "h:2", name: total_commands_processed, per_second: 30000 }
    expect: []
