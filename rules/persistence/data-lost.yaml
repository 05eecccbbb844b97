title: A master has lost its data
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH owner AS MATERIALIZED (
    SELECT s.master AS node, s.slot_count AS slots, COALESCE(n.keys, 0) AS keys, n.uptime_seconds AS uptime_seconds,
      1.0 * COALESCE(n.keys, 0) / s.slot_count AS density, COUNT(*) OVER () AS owners,
      ROW_NUMBER() OVER (ORDER BY 1.0 * COALESCE(n.keys, 0) / s.slot_count) AS place
    FROM shard AS s
    JOIN node AS n ON n.node = s.master AND n.state = 'answered'
    WHERE s.slot_count > 0
  ),
  -- Keys lie evenly in the slots: the middle master shows how many there should be.
  middle AS MATERIALIZED (SELECT o.density AS density FROM owner AS o WHERE o.place = (o.owners + 1) / 2),
  emptied AS (
    SELECT o.node AS node, o.keys AS keys, CAST(m.density * o.slots AS INTEGER) AS expected, o.uptime_seconds AS uptime_seconds
    FROM owner AS o
    JOIN middle AS m ON o.density * 10 < m.density AND m.density * o.slots >= 100
    UNION ALL
    -- Without others to compare with: its replica has run for longer, and was fuller by far.
    SELECT n.node, 0, NULL, n.uptime_seconds
    FROM node AS n
    JOIN member AS r ON r.role = 'replica' AND r.master = n.node
    JOIN node AS q ON q.node = r.node AND q.uptime_seconds > n.uptime_seconds + 5
    JOIN memory AS y ON y.node = r.node AND y.peak_bytes > 2 * y.used_bytes
    WHERE n.state = 'answered' AND n.cluster_enabled = 0 AND COALESCE(n.keys, 0) = 0 AND COALESCE(q.keys, 0) = 0
    UNION ALL
    -- It held far more, and was emptied. Where that is done all the time it is meant.
    SELECT n.node, COALESCE(n.keys, 0), NULL, n.uptime_seconds
    FROM node AS n
    JOIN memory AS y ON y.node = n.node
      AND y.peak_bytes - y.used_bytes > 2 * COALESCE(y.dataset_bytes, y.used_bytes) + 524288
    JOIN command_stat AS f ON f.node = n.node AND f.command IN ('flushall', 'flushdb') AND f.calls BETWEEN 1 AND 3
    WHERE n.state = 'answered' AND n.cluster_enabled = 0 AND n.role = 'master'
  )
  SELECT e.node AS node, e.keys AS keys, MAX(e.expected) AS expected, e.uptime_seconds AS uptime_seconds, COALESCE(c.calls, 0) AS flushes,
    CASE WHEN c.calls > 0 THEN 'somebody emptied it with FLUSHALL or FLUSHDB'
      WHEN p.loaded_keys > 0 AND p.aof_enabled = 0 AND e.uptime_seconds + 5 < (SELECT MAX(o.uptime_seconds) FROM node AS o)
        THEN 'it was restarted from an old RDB, and has no AOF'
      WHEN (g.count > 1 OR e.uptime_seconds + 5 < (SELECT MAX(o.uptime_seconds) FROM node AS o)) AND p.aof_enabled = 0 AND v.node IS NULL
        THEN 'it was restarted and keeps nothing on disk, and its replicas have copied the empty master'
      WHEN (g.count > 1 OR e.uptime_seconds + 5 < (SELECT MAX(o.uptime_seconds) FROM node AS o)) THEN 'it was restarted without its data files' END AS how,
    CASE WHEN c.calls > 0 AND p.aof_enabled = 1 THEN e.node END AS logged_on
  FROM emptied AS e
  LEFT JOIN command_stat AS c ON c.node = e.node AND c.command IN ('flushall', 'flushdb') AND c.calls > 0
  LEFT JOIN persistence AS p ON p.node = e.node
  LEFT JOIN log_event AS g ON g.node = e.node AND g.kind = 'started'
  LEFT JOIN save_point AS v ON v.node = e.node
  GROUP BY e.node
  -- Else its keys may have expired, or never been written.
  HAVING how IS NOT NULL
message: "{node:node} has lost its data, {keys:plural(key is|keys are)} left: {how}"
impact: "some of the keys are gone, and its replicas have copied that; clients see misses, not errors"
explain: |
  Keys are spread over the slots by a hash, so each master has its share of them. One without any has lost its data: by FLUSHALL,
  or by a restart without persistence, after which the replicas copy the empty master.
  By hand: DBSIZE on each master; flushall in INFO commandstats; uptime_in_seconds.
explains:
  - clients/lazyfree-off
  - slots/data-unbalanced
  - replication/master-restart-wipes-replicas
evidence:
  - { source: "{node:node} INFO keyspace", text: "{keys:plural(key)}; the other masters suggest about {expected:number}" }
  - { source: "{node:node} INFO", text: "started {uptime_seconds:duration} ago, FLUSHALL and FLUSHDB: {flushes:plural(call)}" }
falsepositives:
  - "Keys that all have one hash tag are on one master: then the others are the exception."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice: |
      Stop writes to it, if the data can be restored. Look for an RDB or AOF of this shard, ideally on a replica that was
      disconnected meanwhile, or in a backup; copy it before anything is saved again:
        redis-cli -u redis://{node} CONFIG GET dir
      An AOF still has all commands from before the FLUSHALL until it is rewritten. Disable rewrites now, stop the server, delete the
      FLUSHALL at the end of the last AOF file, and start it again:
        redis-cli -u redis://{logged_on} CONFIG SET auto-aof-rewrite-percentage 0
        redis-cli -u redis://{logged_on} SHUTDOWN NOSAVE
      Revoke FLUSHALL and FLUSHDB from clients: ACL SETUSER USER -flushall -flushdb. Let masters save, so that a restart keeps the data.
tests:
  - name: a server alone was emptied with FLUSHALL
    given:
      node: [{ node: "h:1", state: answered, role: master, cluster_enabled: 0, keys: 160, uptime_seconds: 90000 }]
      memory: [{ node: "h:1", peak_bytes: 90000000, used_bytes: 1500000 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
      persistence: [{ node: "h:1", aof_enabled: 1 }]
    expect: [{ node: "h:1", keys: 160, how: somebody emptied it with FLUSHALL or FLUSHDB, logged_on: "h:1" }]
  - name: few data, and buffers for replicas that stay
    given:
      node: [{ node: "h:1", state: answered, role: master, cluster_enabled: 0, keys: 70, uptime_seconds: 90000 }]
      memory: [{ node: "h:1", peak_bytes: 10400000, used_bytes: 8400000, dataset_bytes: 290000 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
    expect: [{ node: "h:1", how: somebody emptied it with FLUSHALL or FLUSHDB }]
  - name: emptied before it was filled
    given:
      node: [{ node: "h:1", state: answered, role: master, cluster_enabled: 0, keys: 70000, uptime_seconds: 90000 }]
      memory: [{ node: "h:1", peak_bytes: 10400000, used_bytes: 8400000, dataset_bytes: 7000000 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
    expect: []
  - name: tests empty their server all the time
    given:
      node: [{ node: "h:1", state: answered, role: master, cluster_enabled: 0, keys: 160, uptime_seconds: 90000 }]
      memory: [{ node: "h:1", peak_bytes: 90000000, used_bytes: 1500000 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 500 }]
    expect: []
  - name: flushed by mistake
    given:
      shard:
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5461 }
        - { master: "h:3", slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 5010, uptime_seconds: 900 }
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
    expect: [{ node: "h:1", how: somebody emptied it with FLUSHALL or FLUSHDB }]
  - name: restarted without persistence
    given:
      shard:
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5461 }
        - { master: "h:3", slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, keys: 20, uptime_seconds: 9 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 5010, uptime_seconds: 900 }
      persistence: [{ node: "h:1", aof_enabled: 0 }]
    expect: [{ node: "h:1", how: "it was restarted and keeps nothing on disk, and its replicas have copied the empty master" }]
  - name: a master and its replica, both empty now
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 0, uptime_seconds: 9 }
        - { node: "h:2", state: answered, cluster_enabled: 0, uptime_seconds: 900 }
      member: [{ node: "h:1", role: master }, { node: "h:2", role: replica, master: "h:1" }]
      memory: [{ node: "h:2", used_bytes: 1000000, peak_bytes: 9000000 }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
    expect: [{ node: "h:1" }]
  - name: few keys in all
    given:
      shard:
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5461 }
        - { master: "h:3", slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, keys: 20, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 20, uptime_seconds: 900 }
    expect: []
  - name: one hash tag for all keys
    given:
      shard:
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5461 }
        - { master: "h:3", slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 0, uptime_seconds: 900 }
    expect: []
