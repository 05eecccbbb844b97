title: Packets are lost on the path to a node
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
parameters:
  percent: { default: 2, unit: "%", meaning: "share of retransmitted segments that makes the network lossy" }
sql: |
  WITH lossy AS (
    SELECT p.node AS node, p.peer AS peer, p.resent AS resent, p.sent AS sent,
      p.resent >= 5 AND p.resent * 100 > p.sent * :percent AS is_bad
    FROM network_path AS p WHERE p.sent > 0
  ),
  -- Nodes that lose packets to most others, or from most others.
  measured AS (
    SELECT l.node AS node, SUM(l.resent) AS resent, SUM(l.sent) AS sent FROM lossy AS l
    GROUP BY l.node HAVING SUM(l.is_bad) * 2 > COUNT(*)
    UNION ALL
    SELECT l.peer, SUM(l.resent), SUM(l.sent) FROM lossy AS l GROUP BY l.peer HAVING SUM(l.is_bad) * 2 > COUNT(*)
  )
  SELECT n.node AS node, p.detail AS detail, n.state AS state, n.host AS host, n.port AS port,
    'packets' AS layer, 'client' AS purpose,
    (SELECT COUNT(*) FROM broken_connection AS b
      WHERE b.purpose = 'bus' AND b.origin <> 'rcdoctor' AND n.node IN (b.origin, b.target)) AS peers,
    MAX(m.resent) AS resent, MAX(m.sent) AS sent, k.device AS device, k.errors AS errors,
    CASE WHEN k.queue IN ('netem', 'tbf', 'red', 'choke', 'sfb') THEN k.queue END AS queue,
    CASE WHEN k.queue IN ('netem', 'tbf', 'red', 'choke', 'sfb') THEN k.device END AS shaped
  FROM node AS n
  -- Loopback loses nothing: there the server is frozen, and accepts no more connections.
  LEFT JOIN probe AS p ON p.node = n.node AND p.kind = 'path' AND p.result = 'lossy'
    AND n.host NOT LIKE '127.%' AND n.host NOT IN ('::1', 'localhost')
  LEFT JOIN measured AS m ON m.node = n.node
  LEFT JOIN network_card AS k ON k.node = n.node
  -- The counters of a connection include what it lost long ago.
  WHERE p.node IS NOT NULL OR m.node IS NOT NULL AND k.resent > 0
  GROUP BY n.node
message: "packets are lost on the path to or from {node:node}"
impact: "each lost packet costs 200 ms or more; requests time out, and the other nodes may consider it down"
explain: |
  A machine accepts a connection at once, even if its server is frozen. Here some attempts get an answer and others do
  not, so the network path is at fault: a bad cable or port, a saturated link, a limit of the cloud instance, a firewall
  that drops at random.
  In a capture the same bytes appear twice on a connection, with time in between. One percent is a lot for a local
  network.
  By hand: ping -i 0.2 -c 50, and "retransmitted" in nstat on both machines.
symptom_of: [network]
breaks: [connections]
explains: [topology/node-slow]
replaces: [traffic/retransmissions]
evidence:
  - { source: "connect to {node:node}", text: "{detail}" }
  - { source: "connections with other nodes", text: "{resent} of {sent:plural(packet)} retransmitted" }
  - { source: "interface {device}", text: "{errors:plural(packet)} with errors" }
  - { source: "queueing discipline of {device}", text: "{queue}, which can drop packets on purpose" }
  - { source: "cluster bus", text: "{peers:plural(link)} to other nodes affected" }
falsepositives:
  - "A firewall that limits how many connections may be opened in a second."
  - "Packets captured twice: they are told apart by their IP identification."
  - "Keep-alive probes: they are not counted."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"]
fix:
  - advice: |
      Measure it from here and from another node's machine, to see which part of the path is bad:
        ping -i 0.2 -c 50 {host}
        mtr -rwc 50 {host}
      On the machine itself look for errors and drops, and for rules that drop packets:
        ip -s link; nstat -az TcpRetransSegs
        iptables -vnL | grep -i -e DROP -e statistic
      The interface is configured to drop packets, perhaps for a test; as root there:
        tc qdisc show dev {shaped}
        tc qdisc del dev {shaped} root
cases:
  capture:
    severity: warning
    parameters:
      percent: { default: 1, unit: "%", meaning: "share of retransmitted segments that makes the network lossy" }
    sql: |
      WITH link AS (
        SELECT f.server AS server, host_of(f.server) AS server_host,
          f.client_host AS client_host, f.retransmissions AS retransmissions, f.packets AS packets,
          f.first_frame AS first_frame
        FROM flow AS f WHERE f.kind <> 'bus' OR f.bus_messages > 0
      ),
      -- One machine that has nearly all retransmissions, with several others.
      common AS (
        SELECT e.host AS host FROM (
          SELECT server_host AS host, client_host AS peer, retransmissions FROM link
          UNION ALL SELECT client_host, server_host, retransmissions FROM link
        ) AS e
        WHERE e.retransmissions > 0 AND e.host <> e.peer
        GROUP BY e.host
        HAVING COUNT(DISTINCT e.peer) >= 2
          AND SUM(e.retransmissions) * 10 >= (SELECT SUM(retransmissions) FROM link) * 9
        ORDER BY SUM(e.retransmissions) DESC LIMIT 1
      )
      SELECT
        COALESCE(b.node, (SELECT MIN(o.server) FROM link AS o WHERE o.server_host = c.host), c.host, f.server) AS node,
        SUM(f.retransmissions) AS count, SUM(f.packets) AS packets, COUNT(DISTINCT f.client_host) AS clients,
        SUM(f.retransmissions) * 100 / SUM(f.packets) AS percent, MIN(f.first_frame) AS first_frame
      FROM link AS f
      LEFT JOIN common AS c ON c.host IN (f.server_host, f.client_host)
      LEFT JOIN (SELECT host, MIN(node) AS node FROM bus_node GROUP BY host) AS b ON b.host = c.host
      GROUP BY 1
      HAVING SUM(f.retransmissions) >= 20 AND SUM(f.retransmissions) * 100 >= SUM(f.packets) * :percent
    message: >-
      the network link of {node:node} loses packets or is saturated: {percent} % are retransmitted, {count:number} of
      {packets:plural(packet)}
    evidence:
      - { source: "{node:node}",
          text: "{count:plural(retransmission)} with {clients:plural(host)}, connections from frame {first_frame} on" }
    fix:
      - advice: |
          Look for errors and drops on the path: ip -s link on both machines, switch counters, limits of the cloud
          instance.
    breaks: [speed]
    explains: [network/high-latency, traffic/pfail, replication/replica-lagging]
tests:
  - name: a third of all packets
    given:
      probe: [{ kind: path, node: "h:1", result: lossy, detail: 5 of 12 attempts to connect got no answer }]
      node: [{ node: "h:1", host: h, state: unresponsive }]
    expect: [{ node: "h:1" }]
  - name: a frozen process on this machine, whose queue is full
    given:
      probe: [{ kind: path, node: "127.0.0.1:1", result: lossy, detail: 7 of 12 attempts to connect got no answer }]
      node: [{ node: "127.0.0.1:1", host: 127.0.0.1, state: unresponsive }]
    expect: []
  - name: most others retransmit what they send to it
    given:
      network_path:
        - { node: "h:1", peer: "h:3", sent: 100, resent: 20 }
        - { node: "h:2", peer: "h:3", sent: 100, resent: 20 }
        - { node: "h:1", peer: "h:2", sent: 100, resent: 0 }
        - { node: "h:2", peer: "h:1", sent: 100, resent: 1 }
      network_card: [{ node: "h:3", device: eth0, resent: 4 }]
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: [{ node: "h:3", resent: 40, sent: 200 }]
  - name: it is over
    given:
      network_path:
        - { node: "h:1", peer: "h:3", sent: 100, resent: 20 }
        - { node: "h:2", peer: "h:3", sent: 100, resent: 20 }
      network_card: [{ node: "h:3", device: eth0, resent: 0 }]
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: []
  - name: a frozen process
    given:
      probe: [{ kind: path, node: "h:1", result: clear, detail: none }]
      node: [{ node: "h:1", host: h, state: unresponsive }]
    expect: []
  - name: in a capture, one in twenty
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", packets: 300, retransmissions: 15, first_frame: 9 }
        - { kind: resp, client_host: h8, server: "h1:7001", packets: 100, retransmissions: 5, first_frame: 1 }
    expect: [{ case: capture, node: "h1:7001", count: 20, packets: 400, percent: 5, clients: 2 }]
