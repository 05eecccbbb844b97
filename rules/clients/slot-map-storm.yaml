title: Clients keep requesting the slot map
severity: warning
basis: observation
applies: ">=7.0"
confirm: 2s
for: cluster
key: [node]
subjects: [node]
parameters:
  clients: { default: 20, meaning: minimum number of clients of one node that have just requested the slot map }
  rate: { default: 50, unit: requests/s, meaning: minimum rate of slot map requests }
sql: |
  WITH asking AS (
    SELECT c.node AS node, COUNT(*) AS clients, MIN(c.host) AS host, MIN(c.library) AS library
    FROM client AS c
    WHERE c.command IN ('cluster|slots', 'cluster|shards', 'cluster|nodes') AND c.idle_seconds <= 1
    GROUP BY c.node
  )
  SELECT a.node AS node, COALESCE(a.per_second, 0) AS per_second, a.total AS calls,
    k.clients AS clients, k.host AS host, k.library AS library, IIF(a.trend = 'unmeasured', 'average', '') AS period,
    'cluster|slots,cluster|shards,cluster|nodes' AS commands
  FROM counter AS a
  LEFT JOIN asking AS k ON k.node = a.node
  -- rcdoctor itself requests the slot map a few times, and a first scan measures for only about 100 ms.
  WHERE a.name = 'slot_map_requests' AND (a.increase >= 5 AND a.per_second > :rate OR k.clients >= :clients)
message: "{node:node} has received {calls:number} requests for the slot map ({per_second:number} per second{period})"
words:
  period: { average: " on average since startup" }
impact: "The node rebuilds the large reply each time, which leaves less CPU time for other requests."
explain: |
  A client needs the slot map at startup, and after a reshard or failover. Thousands of clients that refresh it on every
  error, or open a new cluster client for each request, can saturate a node. The cost grows with the number of nodes
  multiplied by the number of clients. To check manually, watch cmdstat_cluster|slots, |shards and |nodes in INFO
  commandstats.
breaks: [balance]
may_cause: [clients/cpu-saturated]
evidence:
  - { source: "{node} INFO commandstats", text: "cluster slots, shards and nodes: {calls:number} calls" }
  - { source: "{node} CLIENT LIST", text: "clients from {host}" }
  - { source: "{node} CLIENT LIST", text: "library {library}" }
falsepositives:
  - "A tool that reads CLUSTER NODES for monitoring, many times a second."
  - "A client that keeps retrying while the cluster is down."
references:
  - "valkey-io/valkey-go#140"
  - "redis/rueidis#589"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Find the clients whose cmd field starts with "cluster".
        run: CLIENT LIST TYPE normal
      - text: Keep one cluster client for the lifetime of the application, and refresh its slot map at most every few
          seconds.
cases:
  capture:
    basis: observation
    key: [client]
    subjects: { node: about, client: about }
    topics: ["{client}"]
    parameters:
      rate: { default: 10, unit: requests/s, meaning: minimum rate of slot map requests }
    sql: |
      SELECT p.client AS client, MIN(p.node) AS node, SUM(p.map_reads) AS count,
        SUM(p.map_reads) * 100 / SUM(p.commands) AS percent,
        CAST(SUM(p.map_reads) / MAX(q.seconds, 1) AS INTEGER) AS per_second
      FROM traffic_peer AS p
      JOIN capture_quality AS q
      GROUP BY p.client
      HAVING SUM(p.map_reads) * 4 >= SUM(p.commands) AND SUM(p.map_reads) >= :rate * MAX(q.seconds, 1)
    message: >-
      {client} requests the slot map {per_second} times per second. CLUSTER SLOTS, SHARDS and NODES make up {percent}%
      of its requests
    evidence:
      - { source: "{client} to {node:node} and others", text: "{count:number} requests for the slot map" }
    fix:
      - advice:
          - text: Keep one cluster client for the lifetime of the application, and refresh its slot map at most every
              few seconds.
