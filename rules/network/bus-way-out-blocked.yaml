title: The outgoing cluster bus connections of a node are blocked
severity: error
basis: observation
blocks: [promotion]
obstacles: [no_connection]
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT c.origin AS node, c.purpose AS purpose, c.layer AS layer, COUNT(*) AS peers, m.observers AS observers,
    MAX(c.since_seconds) AS since_seconds, MIN(c.target) AS example, n.host AS host, c.source AS source, c.text AS text
  FROM broken_connection AS c
  JOIN member AS m ON m.node = c.origin
  JOIN node AS n ON n.node = c.origin
  JOIN node AS t ON t.node = c.target AND t.state = 'answered'
  WHERE c.purpose = 'bus' AND (m.fail_votes + m.pfail_votes) * 2 <= m.observers
  GROUP BY c.origin
  HAVING COUNT(*) * 2 > m.observers
message: "{node:node} can't open cluster bus connections to {peers:plural(other node)}, although its incoming bus
  connections work"
impact: >-
  The node depends on incoming connections from its peers. If one of those connections fails, a healthy node will be
  considered down.
explain: |
  Each node opens a bus connection to every other node. The incoming connections of this node work, so all nodes appear
  healthy, but its outgoing connections get no response. They are blocked by an egress filter or a security group
  without a rule for the bus ports.
  To check manually: CLUSTER NODES on this node shows old ping-sent times for all others.
symptom_of: [connections]
breaks: [replication, bus]
evidence:
  - { source: "{source}", text: "{example}: {text}" }
falsepositives:
  - "The other nodes can't reach the node either. See network/partition."
  - "The node itself stalled briefly, so its pings look old although they are answered immediately."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: Find the firewall rule (as root) or cloud security group that blocks outgoing connections to the other
          nodes' bus ports. Then allow those connections.
        if: not in kubernetes
        shell: nft -a list ruleset
        where: host
        read_only: true
      - shell: iptables -S
        where: host
        read_only: true
      - text: Allow egress to the bus ports of the other pods in the NetworkPolicies.
        if: in kubernetes
        kubectl: describe networkpolicy
      - text: Test the connection to one of the other nodes. If this host blocks nothing, check that the inbound rules
          of the other hosts include its address.
        shell: nc -vz -w 3 {example.host} {example.bus_port}
        read_only: true
