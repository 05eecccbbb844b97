title: A master refuses writes because it has too few replicas
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, MIN(e.first_frame) AS first_frame,
    f.client_host AS replica, f.last_at AS left_at,
    CASE WHEN f.stream IS NULL THEN '' ELSE ', since a replica has left it and not come back' END AS why
  FROM traffic_error AS e
  LEFT JOIN flow AS f ON f.stream = (
    SELECT MAX(r.stream) FROM flow AS r WHERE r.server = e.node AND r.kind = 'replication' AND r.closed_by IS NOT NULL
      AND NOT EXISTS (SELECT 1 FROM flow AS o WHERE o.server = r.server AND o.kind = 'replication' AND o.client_host = r.client_host AND o.last_frame > r.last_frame)
  )
  WHERE e.code = 'NOREPLICAS'
  GROUP BY e.node
message: "{node:node} has too few good replicas and refuses writes{why}: {count:plural(NOREPLICAS)}, first in frame {first_frame}"
impact: "all writes to its slots fail"
explain: |
  min-replicas-to-write requires replicas whose lag is below min-replicas-max-lag (10 s). With fewer, the master refuses writes,
  so that less is lost if it dies.
explains: []
evidence:
  - { source: "{replica} to {node:node}", text: "replication ended at {left_at}" }
  - { source: "{node:node}", text: "-NOREPLICAS for {clients:plural(client)}: first in frame {first_frame}" }
falsepositives:
  - "None: the server reports it itself."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Check on {replica} why its server is down, and start it again. To write without them meanwhile:
        redis-cli -u redis://{node} INFO replication
        redis-cli -u redis://{node} CONFIG SET min-replicas-to-write 0
tests:
  - name: no replica is left
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: NOREPLICAS, count: 3, first_frame: 5 }]
    expect: [{ node: "10.0.0.1:7001", count: 3, clients: 1 }]
  - name: another error
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: READONLY, count: 3, first_frame: 5 }]
    expect: []
