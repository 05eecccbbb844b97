title: A node is stuck in the handshake
severity: warning
applies: ">=3.0"
key: [subject]
subjects: { subject: node, reporter: about }
parameters:
  seconds: { default: 3, unit: "s", meaning: "time for which a handshake may last" }
sql: |
  SELECT g.subject AS subject, MIN(g.reporter) AS reporter, COUNT(DISTINCT g.reporter) AS reporters, g.state AS state,
    CAST(MAX(g.seconds) AS INTEGER) AS seconds, MIN(g.first_frame) AS first_frame
  FROM bus_gossip AS g
  WHERE g.state LIKE '%handshake%' AND g.seconds >= :seconds
  GROUP BY g.subject, g.state
message: "{reporter:node} reports {subject:node} as still in handshake for {seconds:duration}: first in frame {first_frame}"
impact: "the node is half in the cluster: some know it, others don't, and a failover may leave it out"
explain: |
  A node that was met is in handshake until its PONG with its real id arrives; that takes one round trip. If it stays there, answers
  do not arrive: a firewall in one direction, a wrong announced address, or two nodes with incompatible versions.
explains:
  - traffic/meet-unanswered
evidence:
  - { source: "{reporter:node}", text: "gossip about {subject}: {state}, first in frame {first_frame}" }
falsepositives:
  - "The second in which a node is met."
references:
  - "valkey-io/valkey#1251"
fix:
  - advice: |
      Check whether both sides reach each other's bus port; then forget it everywhere and meet it again:
        redis-cli -u redis://{reporter} CLUSTER NODES
tests:
  - name: ten seconds
    given:
      bus_gossip: [{ reporter: "10.0.0.1:7001", subject: "10.0.0.7:7001", state: handshake, seconds: 10.0, first_frame: 5 }]
    expect: [{ subject: "10.0.0.7:7001", reporter: "10.0.0.1:7001", reporters: 1, seconds: 10 }]
  - name: a second, another state
    given:
      bus_gossip:
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.7:7001", state: handshake, seconds: 1.0, first_frame: 5 }
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.7:7001", state: "fail?", seconds: 10.0, first_frame: 5 }
    expect: []
