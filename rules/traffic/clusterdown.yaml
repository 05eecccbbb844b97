title: A node refuses requests because the cluster is down
severity: critical
applies: ">=3.0"
key: [node]
# The reason may lie with any node.
subjects: { node: about }
parameters:
  seconds: { default: 5, unit: "s", meaning: "time that a node may need after its start" }
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, MIN(e.first_frame) AS first_frame,
    MIN(e.first_at) AS first_at
  FROM traffic_error AS e
  WHERE e.code = 'CLUSTERDOWN' AND COALESCE(e.reason, '') <> 'Hash slot not served'
    -- A node that was just started waits until it has heard the others: it refused connections before, and answers after.
    AND NOT (
      e.seconds < :seconds
      AND EXISTS (SELECT 1 FROM connect_failure AS f WHERE f.server = e.node AND f.outcome = 'refused' AND f.first_frame < e.first_frame)
      AND EXISTS (
        SELECT 1 FROM traffic_command AS c
        WHERE c.client = e.client AND c.node = e.node AND c.command = e.command AND c.last_frame > e.last_frame AND c.replies > 0
      )
    )
  GROUP BY e.node
message: "{node:node} says that the cluster is down: {count:plural(refusal)} for {clients:plural(client)}, first in frame {first_frame}"
impact: "requests fail on this node, for all of its slots"
explain: |
  A node considers the cluster down when it can't reach the majority of the masters, or when a slot has no master and
  cluster-require-full-coverage is yes (the default). After a master dies it lasts until its replica has taken over, for a few
  seconds; without a replica it persists.
explains:
  - traffic/slot-not-served
evidence:
  - { source: "{node:node}", text: "-CLUSTERDOWN: first in frame {first_frame}, {first_at}" }
falsepositives:
  - "The first second after a node has started."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      See which node or slot is missing; cluster-require-full-coverage no keeps the other slots available:
        redis-cli -u redis://{node} CLUSTER INFO
        rcdoctor scan {node}
tests:
  - name: a slot owner is gone
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 2, first_frame: 5 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: SET, code: CLUSTERDOWN, reason: The cluster is down and only accepts read commands, count: 1, first_frame: 4 }
    expect: [{ node: "10.0.0.1:7001", count: 3, clients: 2, first_frame: 4 }]
  - name: other words
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, count: 2, first_frame: 5 }]
    expect: [{ count: 2 }]
  - name: one slot only, another error
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: MASTERDOWN, count: 2, first_frame: 5 }
    expect: []
  - name: the first two seconds of a node
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: []
  - name: it lasts
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 5.0, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: another node was started
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.2:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: silence is not a start
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: unanswered, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: it stopped afterwards
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 8 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: another client is served
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.8, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: another node serves
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: another command is served
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: PING, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: nothing is answered
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 0, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: it was the last word
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7, seconds: 1.9, first_frame: 8, last_frame: 26 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.1:7001", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 12, replies: 12, last_frame: 26 }]
    expect: [{ count: 7 }]
