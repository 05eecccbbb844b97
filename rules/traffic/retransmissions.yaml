title: Segments are lost on the path to or from a node
severity: warning
applies: ">=3.0"
key: [server]
subjects: { server: node }
parameters:
  percent: { default: 1, unit: "%", meaning: "share of segments sent again from which the network counts as lossy" }
sql: |
  WITH link AS (
    SELECT f.server AS server, RTRIM(RTRIM(f.server, '0123456789'), ':') AS server_host, f.client_host AS client_host,
      f.retransmissions AS retransmissions, f.packets AS packets, f.first_frame AS first_frame
    FROM flow AS f WHERE (f.kind <> 'bus' OR f.bus_messages > 0)
  ),
  -- One machine that has nearly all of them, with several others.
  common AS (
    SELECT e.host AS host FROM (
      SELECT server_host AS host, client_host AS peer, retransmissions FROM link UNION ALL SELECT client_host, server_host, retransmissions FROM link
    ) AS e
    WHERE e.retransmissions > 0 AND e.host <> e.peer
    GROUP BY e.host HAVING COUNT(DISTINCT e.peer) >= 2 AND SUM(e.retransmissions) * 10 >= (SELECT SUM(retransmissions) FROM link) * 9
    ORDER BY SUM(e.retransmissions) DESC LIMIT 1
  )
  SELECT COALESCE(b.node, (SELECT MIN(o.server) FROM link AS o WHERE o.server_host = c.host), c.host, f.server) AS server, SUM(f.retransmissions) AS count, SUM(f.packets) AS packets,
    SUM(f.retransmissions) * 100 / SUM(f.packets) AS percent, COUNT(DISTINCT f.client_host) AS clients, MIN(f.first_frame) AS first_frame
  FROM link AS f
  LEFT JOIN common AS c ON c.host IN (f.server_host, f.client_host)
  LEFT JOIN (SELECT n.host AS host, MIN(n.node) AS node FROM bus_node AS n GROUP BY n.host) AS b ON b.host = c.host
  GROUP BY 1
  HAVING SUM(f.retransmissions) >= 20 AND SUM(f.retransmissions) * 100 >= SUM(f.packets) * :percent
message: "the network link of {server:node} loses packets or is saturated: {percent} % are retransmitted, {count:number} of {packets:plural(packet)}"
impact: "each costs 200 ms or more; on the bus this looks like nodes that fail and come back"
explain: |
  The same bytes were seen twice on the same connection, with time in between (packets that a mirror port shows twice are not counted).
  The first ones were lost after the capture point, or their acknowledgement was late. One percent is a lot for a
  local network.
explains:
  - traffic/server-stall
  - traffic/network-slow
  - traffic/slow-command
  - traffic/pfail
  - traffic/bus-slow
  - traffic/replica-lag
evidence:
  - { source: "{server:node}", text: "{count:plural(retransmission)} with {clients:plural(host)}, connections from frame {first_frame} on" }
falsepositives:
  - "Packets captured twice: they are told apart by their IP identification."
  - "Keep-alive probes: they are not counted."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice: |
      Look for errors and drops on the path: ip -s link on both machines, switch counters, limits of the cloud instance.
tests:
  - name: one in twenty
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", packets: 300, retransmissions: 15, first_frame: 9 }
        - { kind: resp, client_host: 10.0.0.8, server: "10.0.0.1:7001", packets: 100, retransmissions: 5, first_frame: 1 }
    expect: [{ server: "10.0.0.1:7001", count: 20, packets: 400, percent: 5, clients: 2 }]
  - name: few, a small share
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", packets: 300, retransmissions: 19, first_frame: 1 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.2:7001", packets: 30000, retransmissions: 20, first_frame: 1 }
    expect: []
