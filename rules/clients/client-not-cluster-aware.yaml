title: A client keeps asking the wrong node
severity: error
applies: ">=6.2"
for: cluster
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT e.node AS node, e.count AS count, CAST(COALESCE(r.per_second, e.per_second) AS INTEGER) AS per_second,
    a.commands AS commands,
    CASE WHEN n.role = 'replica' THEN 'use this replica without READONLY, or take it for a master' ELSE 'ignore the slot map' END AS how
  FROM error_stat AS e
  JOIN activity AS a ON a.node = e.node
  LEFT JOIN node AS n ON n.node = e.node
  LEFT JOIN rate AS r ON r.node = e.node AND r.name = 'errorstat_MOVED'
  LEFT JOIN rate AS c ON c.node = e.node AND c.name = 'total_commands_processed'
  WHERE e.error = 'MOVED'
    AND CASE
      -- Redirections are no commands that ran, so both together are what was asked.
      WHEN r.node IS NOT NULL THEN r.per_second > 5 AND r.difference * 20 > COALESCE(c.difference, 0)
      ELSE e.per_second > 10 AND e.count * 20 > a.commands
    END
message: "clients of {node:node} {how}: it redirects {per_second:plural(request)} per second with MOVED"
impact: "each such request takes two round trips and a new connection, or fails if the client does not handle MOVED at all"
explain: |
  A cluster client keeps a map of slots and asks the right node at once; MOVED tells it that the map is old, and it fetches a new one. So
  after a reshard or failover there is a handful of MOVED and then silence. A steady stream means a client without cluster support,
  one that follows redirections without remembering them, or one that can't fetch the map (a proxy, a user without CLUSTER SLOTS).
  By hand: errorstat_MOVED in INFO errorstats twice, some seconds apart; CLIENT LIST shows who it is.
explains: []
evidence:
  - { node: node, info: errorstat_MOVED }
  - { node: node, info: total_commands_processed }
falsepositives:
  - "Some seconds after a reshard or a failover: this rule checks twice."
  - "Past errors: the counter runs from startup, and only what happens now counts."
references:
  - "StackExchange/StackExchange.Redis#248"
  - "redis/go-redis#917"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Identify the client; the library name is in lib-name (7.2+):
        redis-cli -u redis://{node} CLIENT LIST TYPE normal
      Use the cluster class of the library (RedisCluster, JedisCluster, NewClusterClient, …), redis-cli -c, and allow its user to fetch the
      slot map: ACL SETUSER NAME +cluster|slots +cluster|shards +cluster|nodes
tests:
  - name: a benchmark without cluster mode
    given:
      error_stat: [{ node: "h:9001", error: MOVED, count: 60000, per_second: 1.0 }]
      activity: [{ node: "h:9001", commands: 90000 }]
      rate:
        - { node: "h:9001", name: errorstat_MOVED, difference: 4000.0, per_second: 2000.0, window_ms: 2000 }
        - { node: "h:9001", name: total_commands_processed, difference: 2000.0, per_second: 1000.0, window_ms: 2000 }
    expect: [{ node: "h:9001", per_second: 2000 }]
  - name: no second look at the counters
    given:
      error_stat: [{ node: "h:9001", error: MOVED, count: 60000, per_second: 100.0 }]
      activity: [{ node: "h:9001", commands: 90000 }]
    expect: [{ node: "h:9001", per_second: 100 }]
  - name: after a failover long ago, a few among many commands, another error
    given:
      error_stat:
        - { node: "h:9001", error: MOVED, count: 60000, per_second: 100.0 }
        - { node: "h:9002", error: MOVED, count: 60000, per_second: 100.0 }
        - { node: "h:9003", error: ASK, count: 60000, per_second: 100.0 }
      activity: [{ node: "h:9001", commands: 90000 }, { node: "h:9002", commands: 90000 }, { node: "h:9003", commands: 9 }]
      rate:
        - { node: "h:9001", name: errorstat_MOVED, difference: 0.0, per_second: 0.0, window_ms: 2000 }
        - { node: "h:9002", name: errorstat_MOVED, difference: 30.0, per_second: 15.0, window_ms: 2000 }
        - { node: "h:9002", name: total_commands_processed, difference: 90000.0, per_second: 45000.0, window_ms: 2000 }
    expect: []
