title: A node is flagged as PFAIL
severity: warning
basis: observation
key: [subject]
subjects: { subject: node, reporter: about }
sql: |
  SELECT g.subject AS subject, MIN(g.reporter) AS reporter, COUNT(DISTINCT g.reporter) AS reporters,
    SUM(g.count) AS count, CAST(MAX(g.seconds) AS INTEGER) AS seconds, MIN(g.first_frame) AS first_frame
  FROM bus_gossip AS g
  WHERE g.state = 'fail?'
  GROUP BY g.subject
  -- A host that resumes after an outage briefly flags healthy nodes, so one host's report must last for a second.
  HAVING COUNT(DISTINCT host_of(g.reporter)) >= 2 OR MAX(g.seconds) >= 1
message: "{reporter:node} flagged {subject:node} as PFAIL (reported by {reporters:plural(node)} in the capture)"
impact: "If a majority of the masters agree, the node is marked as FAIL. For a master, that starts a failover."
explain: |
  A node that receives no pong from a peer within the node timeout flags the peer as PFAIL and reports this in its
  gossip. PFAIL is a local state. When a majority of the masters report it, one node broadcasts FAIL. A PFAIL flag that
  clears quickly indicates a node that stalled for a moment, or a network that loses packets.
symptom_of: [bus]
explains: [traffic/bus-slow]
evidence:
  - { source: "{reporter:node}", text: "gossip about {subject}: fail?, first in frame {first_frame}" }
falsepositives:
  - "The flagged node is healthy, and only the link from the reporting host is broken."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Test the connection to the bus port. If the test fails, check the firewalls and routes between the hosts.
        on: reporter
        shell: nc -vz -w 3 {subject.host} {subject.bus_port}
        read_only: true
      - text: If the test succeeds, look for a slow command or a latency event on the flagged node.
        on: subject
        run: SLOWLOG GET 10
      - on: subject
        run: LATENCY LATEST
