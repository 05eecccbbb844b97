title: A master refuses writes, because too few replicas are in sync
severity: critical
applies: ">=3.0"
key: [node]
subjects: { node: shard }
topics: [NOREPLICAS, EXECABORT, ERR, min-replicas-to-write, min-replicas-max-lag]
confirm: 2s
sql: |
  SELECT r.node AS node, CAST(c.value AS INTEGER) AS wanted, r.good_replicas AS good, r.replicas AS connected, g.value AS max_lag,
    s.slot_count AS slot_count, s.replicas AS replicas,
    (SELECT MIN(d.node) FROM member AS d WHERE d.master = r.node AND d.role = 'replica' AND d.answered = 0) AS gone
  FROM replication AS r
  JOIN config AS c ON c.node = r.node AND c.origin = 'live' AND c.name = 'min-replicas-to-write' AND CAST(c.value AS INTEGER) > 0
  LEFT JOIN config AS g ON g.node = r.node AND g.origin = 'live' AND g.name = 'min-replicas-max-lag'
  JOIN shard AS s ON s.master = r.node
  -- With a lag of 0 the condition is switched off.
  WHERE r.role = 'master' AND r.good_replicas < CAST(c.value AS INTEGER) AND CAST(COALESCE(g.value, '10') AS INTEGER) > 0
message: "{node:node} refuses all writes (NOREPLICAS): min-replicas-to-write is {wanted}, and it has {good:plural(replica)} in sync"
impact: "nothing can be written there, although the server is healthy"
explain: |
  min-replicas-to-write makes a master refuse writes unless that many replicas have acknowledged within min-replicas-max-lag seconds. It
  limits what can be lost in a failover, and turns the loss of a replica into the loss of writes.
  By hand: min_slaves_good_slaves in INFO replication.
explains:
  - clients/commands-refused
  - traffic/noreplicas
  - config/running-differs-from-file
evidence:
  - { source: "connect to {gone:node}", text: "a replica that is down" }
  - { node: node, info: min_slaves_good_slaves }
  - { node: node, config: min-replicas-to-write }
  - { node: node, config: min-replicas-max-lag }
falsepositives:
  - "A replica of the shard is in its first sync and will count in a moment."
references:
  - "helm/charts#11565"
fix:
  - title: "require only the replicas that exist"
    risk: disruptive
    procedure: lower-min-replicas
  - advice: |
      Start {gone} again. Bring the missing replicas back, or set up new ones. If they were removed for good, require only those that remain.
      To accept writes now with fewer copies, knowing that the newest writes may be lost in a failover:
        redis-cli -u redis://{node} CONFIG SET min-replicas-to-write {good}
tests:
  - name: one is wanted, none is in sync
    given:
      replication: [{ node: "h:9001", role: master, good_replicas: 0, replicas: 0 }]
      config:
        - { node: "h:9001", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:9001", name: min-replicas-max-lag, value: "10", origin: live }
      shard: [{ master: "h:9001", slot_count: 5461 }]
    expect: [{ node: "h:9001", wanted: 1, good: 0 }]
  - name: switched off by a lag of 0
    given:
      replication: [{ node: "h:9001", role: master, good_replicas: 0, replicas: 0 }]
      config:
        - { node: "h:9001", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:9001", name: min-replicas-max-lag, value: "0", origin: live }
      shard: [{ master: "h:9001", slot_count: 5461 }]
    expect: []
  - name: enough
    given:
      replication: [{ node: "h:9001", role: master, good_replicas: 1, replicas: 1 }]
      config: [{ node: "h:9001", name: min-replicas-to-write, value: "1", origin: live }]
      shard: [{ master: "h:9001", slot_count: 5461 }]
    expect: []
  - name: not set
    given:
      replication: [{ node: "h:9001", role: master, replicas: 0 }]
      config: [{ node: "h:9001", name: min-replicas-to-write, value: "0", origin: live }]
      shard: [{ master: "h:9001", slot_count: 5461 }]
    expect: []
  - name: a replica has it set for later
    given:
      replication: [{ node: "h:9004", role: slave, good_replicas: 0 }]
      config: [{ node: "h:9004", name: min-replicas-to-write, value: "1", origin: live }]
      shard: [{ master: "h:9001", slot_count: 5461 }]
    expect: []
