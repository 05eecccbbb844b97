title: Only one node suspects certain others
severity: warning
applies: ">=3.0"
key: [reporter]
subjects: { reporter: node, subject: about }
sql: |
  SELECT g.reporter AS reporter, MIN(g.subject) AS subject, COUNT(DISTINCT g.subject) AS subjects,
    SUM(g.count) AS count, MIN(g.first_frame) AS first_frame
  FROM bus_gossip AS g
  WHERE g.state = 'fail?' AND g.count >= 2
    AND NOT EXISTS (
      SELECT 1 FROM bus_gossip AS o
      WHERE o.subject = g.subject AND o.reporter <> g.reporter AND o.state IN ('fail?', 'fail')
    )
    -- Others must have been heard, or their silence says nothing.
    AND (SELECT COUNT(*) FROM bus_node AS b
      WHERE b.last_frame > g.last_frame AND b.node <> g.reporter AND b.node <> g.subject) >= 2
  GROUP BY g.reporter
message: "only {reporter:node} suspects {subject:node} (PFAIL): first in frame {first_frame}"
impact: "its own path to that node is broken; it may miss a vote, and clients get different answers from it"
explain: |
  PFAIL is each node's own opinion. If one of many has it, the problem is between the two: a firewall rule in one
  direction, an address that this one alone has wrong, or this node itself stalls now and then.
symptom_of: [bus]
evidence:
  - { source: "{reporter:node}",
      text: "gossip about {subject}: fail?, {count:plural(time)}, first in frame {first_frame}" }
falsepositives:
  - "The first of several to suspect: others follow within a second."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Check which address and bus port the reporting node has for {subject}.
        on: reporter
        run: CLUSTER NODES
      - text: Test the connection to that bus port.
        on: reporter
        shell: nc -vz -w 3 {subject.host} {subject.bus_port}
        read_only: true
tests:
  - name: one of four
    given:
      bus_gossip:
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.2:7001", state: "fail?", count: 3, first_frame: 5,
            last_frame: 50 }
      bus_node:
        - { node: "10.0.0.1:7001", last_frame: 90 }
        - { node: "10.0.0.2:7001", last_frame: 90 }
        - { node: "10.0.0.3:7001", last_frame: 90 }
        - { node: "10.0.0.4:7001", last_frame: 90 }
    expect: [{ reporter: "10.0.0.1:7001", subject: "10.0.0.2:7001", subjects: 1, count: 3 }]
  - name: others suspect it, too, once only, nobody else heard later
    given:
      bus_gossip:
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.2:7001", state: "fail?", count: 3, first_frame: 5,
            last_frame: 50 }
        - { reporter: "10.0.0.3:7001", subject: "10.0.0.2:7001", state: "fail", count: 3, first_frame: 5,
            last_frame: 50 }
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.4:7001", state: "fail?", count: 1, first_frame: 5,
            last_frame: 50 }
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.5:7001", state: "fail?", count: 9, first_frame: 5,
            last_frame: 99 }
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.6:7001", state: "handshake", count: 9, first_frame: 5,
            last_frame: 50 }
      bus_node:
        - { node: "10.0.0.1:7001", last_frame: 90 }
        - { node: "10.0.0.3:7001", last_frame: 90 }
        - { node: "10.0.0.4:7001", last_frame: 90 }
        - { node: "10.0.0.2:7001", last_frame: 90 }
    expect: []
