title: A node is flagged as PFAIL by several other nodes
severity: warning
key: [subject]
subjects: { subject: node, reporter: about }
sql: |
  SELECT g.subject AS subject, MIN(g.reporter) AS reporter, COUNT(DISTINCT g.reporter) AS reporters,
    SUM(g.count) AS count, CAST(MAX(g.seconds) AS INTEGER) AS seconds, MIN(g.first_frame) AS first_frame
  FROM bus_gossip AS g
  WHERE g.state = 'fail?'
    -- A single node that reports PFAIL may itself be at fault, so at least two nodes must agree.
    AND (SELECT COUNT(DISTINCT o.reporter) FROM bus_gossip AS o WHERE o.subject = g.subject AND o.state = 'fail?') >= 2
  GROUP BY g.subject
message: "{subject:node} was flagged as PFAIL by {reporters:plural(node)}, including {reporter:node}"
impact: "If a majority of the masters agree, the node is marked as FAIL. For a master, that starts a failover."
explain: |
  A node that receives no pong from a peer within the node timeout flags the peer as PFAIL and reports this in its
  gossip. PFAIL is a local state. When a majority of the masters report it, one node broadcasts FAIL. A PFAIL flag that
  clears quickly indicates a node that stalled for a moment, or a network that loses packets.
symptom_of: [bus]
explains: [traffic/lonely-suspicion, traffic/bus-slow]
evidence:
  - { source: "{reporter:node}", text: "gossip about {subject}: fail?, first in frame {first_frame}" }
falsepositives:
  - "A single reporting node, whose own link is probably at fault (see lonely-suspicion)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: >-
          Look for a slow command or a latency event on the flagged node. If you find none, check its host's load and
          network.
        on: subject
        run: SLOWLOG GET 10
      - on: subject
        run: LATENCY LATEST
