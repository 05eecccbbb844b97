title: The network path to a node is losing packets
severity: warning
basis: observation
blocks: [promotion]
obstacles: [no_connection]
key: [node]
subjects: [node]
parameters:
  percent: { default: 2, unit: "%", meaning: "percentage of retransmitted segments at which packet loss is reported" }
sql: |
  WITH lossy AS (
    SELECT p.node AS node, p.peer AS peer, p.resent AS resent, p.sent AS sent,
      p.resent >= 5 AND p.resent * 100 > p.sent * :percent AS is_bad
    FROM network_path AS p WHERE p.sent > 0
  ),
  -- Attribute packet loss to a node if most paths from the node, or most paths to the node, lose packets.
  measured AS (
    SELECT l.node AS node, SUM(l.resent) AS resent, SUM(l.sent) AS sent FROM lossy AS l
    GROUP BY l.node HAVING SUM(l.is_bad) * 2 > COUNT(*)
    UNION ALL
    SELECT l.peer, SUM(l.resent), SUM(l.sent) FROM lossy AS l GROUP BY l.peer HAVING SUM(l.is_bad) * 2 > COUNT(*)
  ),
  affected AS (SELECT b.target AS node FROM broken_connection AS b WHERE b.purpose = 'bus' AND b.origin <> 'rcdoctor')
  SELECT n.node AS node, p.detail AS detail, n.state AS state, n.host AS host, n.port AS port,
    'packets' AS layer, 'client' AS purpose,
    (SELECT COUNT(*) FROM broken_connection AS b
      WHERE b.purpose = 'bus' AND b.origin <> 'rcdoctor' AND n.node IN (b.origin, b.target)) AS peers,
    MAX(m.resent) AS resent, MAX(m.sent) AS sent, k.device AS device, k.errors AS errors,
    CASE WHEN k.queue IN ('netem', 'tbf', 'red', 'choke', 'sfb') THEN k.queue END AS queue,
    CASE WHEN k.queue IN ('netem', 'tbf', 'red', 'choke', 'sfb') THEN k.device END AS shaped,
    -- rcdoctor's own probe does not show at which end of the path the packets are lost.
    IIF(m.node IS NULL AND n.state = 'answered' AND n.node NOT IN affected, 'from_here', 'between_nodes') AS "case"
  FROM node AS n
  -- Ignore failed probes on loopback, where no packets are lost. A probe fails there because the server is frozen.
  LEFT JOIN probe AS p ON p.node = n.node AND p.kind = 'path' AND p.result = 'lossy'
    AND NOT is_loopback(n.host)
  LEFT JOIN measured AS m ON m.node = n.node
  LEFT JOIN network_card AS k ON k.node = n.node
  -- TCP counters include packets that were lost long ago. Retransmissions during the scan show that the loss continues.
  WHERE p.node IS NOT NULL OR m.node IS NOT NULL AND k.resent > 0
  GROUP BY n.node
message: "The network path to or from {node:node} is losing packets"
impact: "Each lost packet adds a delay of 200 ms or more. Requests time out, and the node may be considered down."
explain: |
  A host accepts a connection at once, even if its server is frozen. Here some attempts get a response and others do
  not, so the network path is at fault: a bad cable or port, a saturated link, a limit of the cloud instance, or a
  firewall that drops packets at random.
  In a capture, packet loss appears as retransmissions. A rate of 1% is high for a local network.
  A scan is short, so it often misses a loss of a few percent.
  To check manually: ping -i 0.2 -c 50, and "retransmitted" in nstat on both hosts.
symptom_of: [network]
breaks: [connections]
explains: [topology/node-slow]
evidence:
  - { source: "connect to {node:address}", text: "{detail}" }
  - { source: "connections with other nodes", text: "{resent} of {sent:plural(packet)} retransmitted" }
  - { source: "interface {device}", text: "{errors:plural(packet)} with errors" }
  - { source: "queueing discipline of {device}", text: "{queue}, which can be configured to drop packets" }
  - { source: "cluster bus", text: "{peers:plural(link)} to other nodes affected" }
falsepositives:
  - "A firewall that limits how many connections may be opened in a second."
  - "Packets captured twice: they are distinguished by their IP identification."
  - "Keep-alive probes: they are not counted."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"]
fix:
  - advice:
      - text: The traffic control (tc) rule "{queue}" on interface {shaped} can drop packets. Unless that is intended,
          remove the rule as root.
        shell: tc qdisc del dev {shaped} root
        where: host
      - text: Measure the loss at each hop.
        shell: mtr -rwc 50 {host}
        where: local
        read_only: true
      - text: As root, look for interface errors, and for firewall rules that drop packets.
        if: not shaped
        shell: ip -s link
        where: host
        read_only: true
      - shell: iptables -vnL | grep -E 'DROP|statistic'
        where: host
        read_only: true
cases:
  between_nodes:
    severity: error
  from_here:
    breaks: []
    may_cause: [connections]
    message: "Packets are lost between rcdoctor and {node:node}. The fault may be at either end"
  capture:
    severity: warning
    basis: observation
    parameters:
      percent: { default: 1, unit: "%", meaning: "percentage of retransmitted segments at which packet loss is reported"
        }
    sql: |
      -- Add up the retransmissions for each pair of hosts, regardless of which host opened the connection.
      WITH pair AS (
        SELECT MIN(f.client_host, host_of(f.server)) AS one, MAX(f.client_host, host_of(f.server)) AS other,
          COALESCE(MIN(IIF(f.kind = 'bus', NULL, f.server)), MIN(f.server)) AS server,
          SUM(f.retransmissions) AS count, SUM(f.packets) AS packets, MIN(f.first_frame) AS first_frame
        FROM flow AS f
        WHERE (f.kind <> 'bus' OR f.bus_messages > 0)
          -- Skip connections to a peer that went down, because Linux then retransmits up to 15 times on a good link.
          AND NOT (COALESCE(MAX(f.client_unheard_s, f.server_unheard_s), 0) >= 2 AND f.retransmissions <= 16)
        GROUP BY 1, 2
      ),
      path AS MATERIALIZED (SELECT p.*, p.count * 100 >= p.packets * :percent AS is_lossy FROM pair AS p),
      -- A host with a faulty link loses packets to several peers, and has no busy path that is free of loss.
      lossy_host AS MATERIALIZED (
        SELECT e.host AS host, SUM(e.count) AS count
        FROM (SELECT p.one AS host, p.* FROM path AS p UNION ALL SELECT p.other, p.* FROM path AS p) AS e
        WHERE e.one <> e.other
        GROUP BY e.host HAVING SUM(e.is_lossy) >= 2 AND SUM(e.count * 1000 < e.packets AND e.packets >= 300) = 0
      ),
      loss AS (
        SELECT p.*, IIF(p.one = host_of(p.server), p.other, p.one) AS client,
          (SELECT h.host FROM lossy_host AS h WHERE h.host IN (p.one, p.other) ORDER BY h.count DESC) AS host
        FROM path AS p WHERE p.is_lossy
      )
      SELECT IIF(l.host IS NULL, 'path', 'capture') AS "case",
        COALESCE(b.node, (SELECT MIN(f.server) FROM flow AS f WHERE host_of(f.server) = l.host), l.host, l.server)
          AS node,
        IIF(l.host IS NULL, l.client, NULL) AS client, host_of(l.server) AS host, SUM(l.count) AS count,
        SUM(l.packets) AS packets, COUNT(*) AS clients, SUM(l.count) * 100 / SUM(l.packets) AS percent,
        MIN(l.first_frame) AS first_frame
      FROM loss AS l
      LEFT JOIN (SELECT host, MIN(node) AS node FROM bus_node GROUP BY host) AS b
        ON b.host = COALESCE(l.host, (SELECT host_of(f.server) FROM flow AS f
          WHERE f.server = l.server AND f.kind = 'bus'))
      GROUP BY 2, 3
      HAVING SUM(l.count) >= 20
    message: "The network link of {node:node} is probably losing packets or saturated: {count:number} of
      {packets:plural(packet)} ({percent}%) were retransmitted"
    evidence:
      - { source: "{node:node}",
          text: "{count:plural(retransmission)} with {clients:plural(host)}, first connection in frame {first_frame}" }
    fix:
      - advice:
          - text: Look for errors and drops on the interfaces. Also check the switch port, or the network limits of the
              cloud instance.
            shell: ip -s link
            where: host
            read_only: true
    breaks: [speed]
    explains: []
    may_cause: [network/high-latency, traffic/pfail, replication/replica-lagging]
  path:
    title: Packets are lost between two hosts
    key: [node, client]
    subjects: { client: from, node: to }
    message: >-
      The network path between {client} and {node:node} is losing packets: {count:number} of {packets:plural(packet)}
      are retransmissions
    evidence:
      - { source: "{client} and {host}",
          text: "{count:plural(retransmission)}, first connection in frame {first_frame}" }
    fix:
      - advice:
          - text: On {client}, look for interface errors, and measure the loss at each hop. The fault can be on either
              host or between them.
            shell: ip -s link
            where: local
            read_only: true
          - shell: mtr -rwc 50 {host}
            where: local
            read_only: true
