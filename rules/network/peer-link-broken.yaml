title: A node can't reach the bus port of a healthy node
severity: error
applies: ">=3.0"
key: [observer, node]
subjects: { observer: from, node: to }
confirm: 2s
sql: |
  WITH lost AS (
    SELECT c.origin AS origin, c.target AS target, c.rung AS rung, c.result AS result, c.holds AS holds,
      c.since_seconds AS since_seconds, c.source AS source, c.text AS text,
      COUNT(*) OVER (PARTITION BY c.target) AS losers, COUNT(*) OVER (PARTITION BY c.origin) AS losses
    FROM broken_contact AS c
    JOIN node AS n ON n.node = c.target AND n.state = 'answered'
    WHERE c.purpose = 'bus' AND c.origin <> 'rcdoctor'
  )
  SELECT l.origin AS observer, l.target AS node, 'bus' AS purpose, l.rung AS rung, l.result AS result,
    l.since_seconds AS since_seconds, l.source AS source, l.text AS text, n.host AS host,
    COALESCE(n.bus_port, n.port + 10000) AS bus_port,
    CASE WHEN EXISTS (SELECT 1 FROM replica_link AS r WHERE r.status = 'down'
        AND (r.node = l.origin AND r.master = l.target OR r.node = l.target AND r.master = l.origin))
      THEN 'they are master and replica, and the replica gets no data'
      ELSE 'no slot is down yet; if more links break like this, healthy nodes are replaced, and votes get lost' END AS effect,
    CASE
      WHEN l.rung = 'packets' THEN 'its packets get no answer'
      WHEN l.holds = 'packets' THEN 'it connects, and then packets get lost, at least the large ones'
      ELSE 'its pings get no answer'
    END AS how
  FROM lost AS l
  JOIN node AS n ON n.node = l.target
  JOIN member AS m ON m.node = l.target
  -- A node that most others have lost, or that has lost most others, is a finding about that node.
  WHERE l.losers * 2 <= m.observers AND l.losses * 2 <= m.observers
message: "{observer:node} can't reach the bus port of {node:node}, which looks healthy to most others: {how}"
impact: "{effect}"
explain: |
  Every node pings every other over the cluster bus, each over a connection of its own. Between these two that fails, while both
  answer rcdoctor and hear most of the rest. If the other direction works the node is not even suspected, and only the age of the
  unanswered ping gives it away.
  Without an answer to the first packet a firewall or a route is in the way, for this pair of machines. If the connection is made
  and still no ping is answered, packets above some size are dropped (MTU): a ping has more than 2,000 bytes.
  By hand: the fifth field of CLUSTER NODES on the first node is the time of the unanswered ping.
explains:
  - replication/replication-link-down
  - replication/replica-lagging
replaces: [network/half-open-bus-connection]
evidence:
  - { source: "{source}", text: "{text}" }
falsepositives:
  - "A node that most others have lost too: that is bus-port-blocked, or it is down."
  - "A node that was away for a moment: the next ping is answered."
references:
  - "redis/redis#6205"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      From the machine of {observer}, test the port, then a large packet:
        nc -vz {host} {bus_port}
        ping -M do -s 1472 {host}
        ip route get {host}
      If the route leads to a local bridge (docker0, a VPN), its network overlaps with that of the cluster: give it another one.
      If the port is closed, open it in the firewall of {host} or between the two. If only the large packet is lost, correct the MTU
      on the path (tunnels, VPNs and overlay networks need a smaller one), or let ICMP "fragmentation needed" through.
      If both get through, the connection is dead: ss -K dst {host} dport = {bus_port}
tests:
  - name: a firewall between two machines, one way
    given:
      broken_contact:
        - { origin: "h:9001", target: "h:9005", purpose: bus, rung: packets, result: timed_out, since_seconds: 62, source: x, text: t }
      member: [{ id: ee, node: "h:9005", observers: 5 }]
      node: [{ node: "h:9005", host: h, port: 9005, state: answered }]
    expect: [{ observer: "h:9001", node: "h:9005", bus_port: 19005, how: its packets get no answer }]
  - name: large packets are lost
    given:
      broken_contact:
        - { origin: "h:9001", target: "h:9005", purpose: bus, rung: data, result: silent, holds: packets, source: x, text: t }
      member: [{ id: ee, node: "h:9005", observers: 5 }]
      node: [{ node: "h:9005", host: h, port: 9005, bus_port: 7, state: answered }]
    expect: [{ bus_port: 7, how: "it connects, and then packets get lost, at least the large ones" }]
  - name: most have lost it, another finding
    given:
      broken_contact:
        - { origin: "h:9001", target: "h:9005", purpose: bus, rung: data, result: silent }
        - { origin: "h:9002", target: "h:9005", purpose: bus, rung: data, result: silent }
      member: [{ id: ee, node: "h:9005", observers: 3 }]
      node: [{ node: "h:9005", host: h, port: 9005, state: answered }]
    expect: []
  - name: the observer has lost most others, another finding
    given:
      broken_contact:
        - { origin: "h:9001", target: "h:9002", purpose: bus, rung: data, result: silent }
        - { origin: "h:9001", target: "h:9003", purpose: bus, rung: data, result: silent }
      member: [{ id: bb, node: "h:9002", observers: 3 }, { id: cc, node: "h:9003", observers: 3 }]
      node: [{ node: "h:9002", state: answered }, { node: "h:9003", state: answered }]
    expect: []
