title: A node is flagged as PFAIL by only one other node
severity: warning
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
    -- A short capture may miss the PFAIL reports of other nodes.
    -- Skip the finding unless the capture has later messages from at least two other nodes.
    AND (SELECT COUNT(*) FROM bus_node AS b
      WHERE b.last_frame > g.last_frame AND b.node <> g.reporter AND b.node <> g.subject) >= 2
  GROUP BY g.reporter
message: "{reporter:node} is the only node in the capture that flags {subject:node} as PFAIL"
impact: "The link between the two nodes is probably broken. The reporting node may miss a failover vote and give
  clients a different view of the cluster."
explain: |
  Each node sets PFAIL independently. If only one node sets it, the problem is between that node and the flagged node. A
  firewall may block one direction, or the reporting node may have a wrong address or stall intermittently.
symptom_of: [bus]
evidence:
  - { source: "{reporter:node}",
      text: "gossip about {subject}: fail?, {count:plural(time)}, first in frame {first_frame}" }
falsepositives:
  - "The first node to detect a real failure. The other nodes set the flag within a second."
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
