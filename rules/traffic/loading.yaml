title: A node answers LOADING
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
parameters:
  seconds: { default: 1, unit: "s", meaning: "time for which a node may load before it deserves a word" }
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, CAST(MAX(e.seconds) AS INTEGER) AS seconds,
    MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  -- A replica asks PING first; its refusals are told by replica-refused.
  LEFT JOIN resync AS r ON r.replica = e.client AND r.master = e.node AND e.command = 'PING'
  WHERE e.code = 'LOADING' AND e.command NOT IN ('PSYNC', 'SYNC') AND r.replica IS NULL
  GROUP BY e.node
  HAVING MAX(e.seconds) >= :seconds
message: "{node:node} is loading data for {seconds:duration} or more: {count:plural(refusal)}, first in frame {first_frame}"
impact: "requests to this node fail until it has read its file"
explain: |
  After a start a node reads its RDB or AOF file, and a replica the file that its master sent; for that time it answers LOADING to
  nearly everything. Gigabytes take tens of seconds. A node that keeps restarting never finishes loading.
explains: []
evidence:
  - { source: "{node:node}", text: "-LOADING for {clients:plural(client)}: first in frame {first_frame}" }
falsepositives:
  - "A restart that is over within a second."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice: |
      Check its progress: redis-cli -u redis://{node} INFO persistence (loading_eta_seconds). Let clients use other nodes meanwhile: a
      failover before the restart keeps the slots available.
tests:
  - name: a big file
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: LOADING, count: 9, seconds: 2.5, first_frame: 5 }]
    expect: [{ node: "10.0.0.1:7001", count: 9, clients: 1, seconds: 2 }]
  - name: a moment, a replica's question, another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: LOADING, count: 9, seconds: 0.5, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", command: PSYNC, code: LOADING, count: 9, seconds: 2.5, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", command: SYNC, code: LOADING, count: 9, seconds: 2.5, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: BUSY, count: 9, seconds: 2.5, first_frame: 5 }
    expect: []
  - name: the PING of a replica
    given:
      traffic_error: [{ client: 10.0.0.2, node: "10.0.0.1:7001", command: PING, code: LOADING, count: 2, seconds: 3.0, first_frame: 5 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: full, frame: 9 }]
    expect: []
  - name: a client on the host of a replica
    given:
      traffic_error: [{ client: 10.0.0.2, node: "10.0.0.1:7001", command: GET, code: LOADING, count: 2, seconds: 3.0, first_frame: 5 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: full, frame: 9 }]
    expect: [{ count: 2 }]
  - name: the PING of another host
    given:
      traffic_error: [{ client: 10.0.0.2, node: "10.0.0.1:7001", command: PING, code: LOADING, count: 2, seconds: 3.0, first_frame: 5 }]
      resync: [{ replica: 10.0.0.3, replica_port: 7001, master: "10.0.0.1:7001", answer: full, frame: 9 }]
    expect: [{ count: 2 }]
  - name: a replica of another master
    given:
      traffic_error: [{ client: 10.0.0.2, node: "10.0.0.1:7001", command: PING, code: LOADING, count: 2, seconds: 3.0, first_frame: 5 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.4:7001", answer: full, frame: 9 }]
    expect: [{ count: 2 }]
