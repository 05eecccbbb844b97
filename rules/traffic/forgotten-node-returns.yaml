title: A forgotten node is still active
severity: warning
applies: ">=3.0"
key: [node]
subjects: { node: node, subject: about }
parameters:
  seconds: { default: 60, unit: "s", meaning: "time for which CLUSTER FORGET holds" }
sql: |
  SELECT b.node AS node, e.node AS subject, e.frame AS frame, b.last_frame AS last_frame, CAST(b.last_s - e.seconds AS INTEGER) AS seconds
  FROM traffic_event AS e
  JOIN bus_node AS b ON b.node = e.subject
  WHERE e.kind = 'forgotten' AND b.last_s - e.seconds >= :seconds
message: "{subject:node} told the others to forget {node:node} in frame {frame}; {seconds:duration} later it is still sending"
impact: "it rejoins the cluster as soon as the one-minute ban of CLUSTER FORGET expires on any node"
explain: |
  CLUSTER FORGET keeps a node out for 60 seconds. Since 7.2 it is passed on to the others; before, it has to be sent to every
  node within that minute. A node that keeps running pings the others and is brought back by the first that has not forgotten it.
explains: []
evidence:
  - { source: "{subject:node}", text: "CLUSTER FORGET passed on: frame {frame}" }
  - { source: "{node:node}", text: "its last message: frame {last_frame}" }
falsepositives:
  - "A node that was stopped within the minute."
references:
  - "https://redis.io/docs/latest/commands/cluster-forget/"
fix:
  - advice: |
      Stop the node or reset it (CLUSTER RESET on it), then forget it on every other node within a minute.
tests:
  - name: seventy seconds later
    given:
      traffic_event: [{ kind: forgotten, node: "10.0.0.1:7001", subject: "10.0.0.2:7001", frame: 9, seconds: 1.0 }]
      bus_node: [{ node: "10.0.0.2:7001", last_s: 71.0, last_frame: 900 }]
    expect: [{ node: "10.0.0.2:7001", subject: "10.0.0.1:7001", seconds: 70, last_frame: 900 }]
  - name: within the minute, other events
    given:
      traffic_event: [{ kind: forgotten, node: "10.0.0.1:7001", subject: "10.0.0.2:7001", frame: 9, seconds: 20.0 }, { kind: fail, node: "10.0.0.1:7001", subject: "10.0.0.2:7001", frame: 9, seconds: 1.0 }]
      bus_node: [{ node: "10.0.0.2:7001", last_s: 71.0, last_frame: 900 }]
    expect: []
