title: A replica without its master refuses reads
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
parameters:
  seconds: { default: 30, unit: "s", meaning: "time that a first copy may take" }
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  -- A new replica has nothing to show until its first copy is whole.
  LEFT JOIN resync AS r ON r.replica || ':' || r.replica_port = e.node AND r.answer = 'full' AND r.transfer_finished = 1
    AND r.frame <= e.last_frame AND e.seconds < :seconds
  WHERE e.code = 'MASTERDOWN' AND r.replica IS NULL
  GROUP BY e.node
message: "the replica {node:node} has lost its master and refuses reads (replica-serve-stale-data no): {count:plural(MASTERDOWN)}, first in frame {first_frame}"
impact: "reads from this replica fail until it follows its master again"
explain: |
  With replica-serve-stale-data no a replica answers nothing while its link to the master is down or its first sync is not
  complete. The refusal is as configured; the link is what is broken.
explains: []
evidence:
  - { source: "{node:node}", text: "-MASTERDOWN for {clients:plural(client)}: first in frame {first_frame}" }
falsepositives:
  - "The first sync of a new replica, where the capture shows it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Check why the link is down (master_link_status in INFO replication, the replica's log):
        redis-cli -u redis://{node} INFO replication
tests:
  - name: the link is cut
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: MASTERDOWN, count: 3, first_frame: 5 }]
    expect: [{ node: "10.0.0.1:7001", count: 3, clients: 1 }]
  - name: another error
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, count: 3, first_frame: 5 }]
    expect: []
  - name: the first copy of a new replica
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: MASTERDOWN, count: 3, seconds: 2.0, first_frame: 5, last_frame: 9 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: full, transfer_finished: 1, frame: 9 }]
    expect: []
  - name: the copy of another
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: MASTERDOWN, count: 3, seconds: 2.0, first_frame: 5, last_frame: 9 }]
      resync: [{ replica: 10.0.0.3, replica_port: 7001, master: "10.0.0.1:7001", answer: full, transfer_finished: 1, frame: 9 }]
    expect: [{ count: 3 }]
  - name: a copy that did not come
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: MASTERDOWN, count: 3, seconds: 2.0, first_frame: 5, last_frame: 9 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: full, transfer_finished: 0, frame: 9 }]
    expect: [{ count: 3 }]
  - name: a partial one
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: MASTERDOWN, count: 3, seconds: 2.0, first_frame: 5, last_frame: 9 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: partial, transfer_finished: 1, frame: 9 }]
    expect: [{ count: 3 }]
  - name: the copy began later
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: MASTERDOWN, count: 3, seconds: 2.0, first_frame: 5, last_frame: 9 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: full, transfer_finished: 1, frame: 10 }]
    expect: [{ count: 3 }]
  - name: a copy that takes too long
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: MASTERDOWN, count: 3, seconds: 30.0, first_frame: 5, last_frame: 9 }]
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: full, transfer_finished: 1, frame: 9 }]
    expect: [{ count: 3 }]
