title: Segments are lost on the path to or from a node
severity: warning
applies: ">=3.0"
key: [server]
subjects: { server: node }
parameters:
  percent: { default: 1, unit: "%", meaning: "share of segments sent again from which the network counts as lossy" }
sql: |
  SELECT f.server AS server, SUM(f.retransmissions) AS count, SUM(f.packets) AS packets, SUM(f.retransmissions) * 100 / SUM(f.packets) AS percent,
    COUNT(DISTINCT f.client_host) AS clients, MIN(f.first_frame) AS first_frame
  FROM flow AS f
  WHERE f.kind <> 'bus' OR f.bus_messages > 0
  GROUP BY f.server
  HAVING SUM(f.retransmissions) >= 20 AND SUM(f.retransmissions) * 100 >= SUM(f.packets) * :percent
message: "{percent} % of the packets of {server:node} are retransmitted: {count:plural(retransmission)} among {packets:plural(packet)}"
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
