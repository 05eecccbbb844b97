title: Clients keep requesting the slot map
severity: warning
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
parameters:
  clients: { default: 20, meaning: "clients of one node that have just asked for the map" }
sql: |
  WITH asked AS (
    SELECT s.node AS node, SUM(s.calls) AS calls, SUM(s.duration_us) AS duration_us
    FROM command_stat AS s
    WHERE s.command IN ('cluster|slots', 'cluster|shards', 'cluster|nodes')
    GROUP BY s.node
  ),
  asking AS (
    SELECT c.node AS node, COUNT(*) AS clients, MIN(c.host) AS host, MIN(c.library) AS library
    FROM client AS c
    WHERE c.command IN ('cluster|slots', 'cluster|shards', 'cluster|nodes') AND c.idle_seconds <= 1
    GROUP BY c.node
  )
  SELECT a.node AS node, a.calls / MAX(1, n.uptime_seconds) AS per_second, a.calls AS calls, k.clients AS clients,
    COALESCE(k.host, 'unknown') AS host, COALESCE(k.library, 'unknown') AS library
  FROM asked AS a
  JOIN node AS n ON n.node = a.node
  LEFT JOIN asking AS k ON k.node = a.node
  -- Fifty a second since the start, or twenty clients that have just asked.
  WHERE a.calls > 50 * MAX(10, n.uptime_seconds) OR k.clients >= :clients
message: "{node:node} has been asked for the slot map {calls:number} times, {per_second} times a second"
impact: "the reply is large and rebuilt each time, leaving little CPU for requests"
explain: |
  A client needs the map at startup, and after a reshard or failover. Thousands of clients that refresh it at each error, or open a new cluster
  client for each request, keep a node busy with nothing else. It grows with the number of nodes times that of clients.
  By hand: cmdstat_cluster|slots, |shards and |nodes in INFO commandstats, twice.
explains: [clients/cpu-saturated, clients/hot-node]
evidence:
  - { source: "{node} INFO commandstats", text: "cluster slots, shards and nodes: {calls:number} calls" }
  - { source: "{node} CLIENT LIST", text: "{host}, library {library}" }
falsepositives:
  - "A tool that reads CLUSTER NODES for monitoring, many times a second."
references:
  - "valkey-io/valkey-go#140"
  - "redis/rueidis#589"
fix:
  - advice: |
      Keep one cluster client for the life of the application, and let it refresh its map at most every few seconds, with some
      jitter. See who asks:
        redis-cli -u redis://{node} CLIENT LIST TYPE normal | grep cmd=cluster
tests:
  - name: a hundred a second
    given:
      command_stat: [{ node: "h:1", command: "cluster|slots", calls: 100000, duration_us: 1 }]
      node: [{ node: "h:1", uptime_seconds: 1000 }]
    expect: [{ node: "h:1", per_second: 100 }]
  - name: clients that all have just asked
    given:
      command_stat: [{ node: "h:1", command: "cluster|shards", calls: 100 }]
      node: [{ node: "h:1", uptime_seconds: 100000 }]
      client: [{ node: "h:1", command: "cluster|shards", idle_seconds: 0, own: 0, host: a }]
    parameters: { clients: 1 }
    expect: [{ node: "h:1", clients: 1, host: a }]
  - name: each client once
    given:
      command_stat: [{ node: "h:1", command: "cluster|slots", calls: 400 }, { node: "h:1", command: get, calls: 100000000 }]
      node: [{ node: "h:1", uptime_seconds: 1000 }]
      client: [{ node: "h:1", command: "cluster|slots", idle_seconds: 0, own: 1, host: a }]
    expect: []
  - name: clients that do something else, or asked long ago
    given:
      command_stat: [{ node: "h:1", command: "cluster|slots", calls: 4 }]
      node: [{ node: "h:1", uptime_seconds: 1000 }]
      client:
        - { node: "h:1", command: get, idle_seconds: 0, own: 0, host: a }
        - { node: "h:1", command: "cluster|slots", idle_seconds: 60, own: 0, host: a }
    parameters: { clients: 1 }
    expect: []
  - name: of two nodes one is asked all the time
    given:
      command_stat: [{ node: "h:1", command: "cluster|slots", calls: 4 }, { node: "h:2", command: "cluster|slots", calls: 100000 }]
      node: [{ node: "h:1", uptime_seconds: 1000 }, { node: "h:2", uptime_seconds: 1000 }]
      client: [{ node: "h:2", command: "cluster|slots", idle_seconds: 0, own: 0, host: a }]
    parameters: { clients: 1 }
    expect: [{ node: "h:2", clients: 1 }]
