title: Large packets get lost between two machines
severity: error
applies: ">=3.0"
key: [node, other]
subjects: [node, other]
sql: |
  WITH usual AS (
    SELECT k.mtu AS mtu FROM network_card AS k GROUP BY k.mtu ORDER BY COUNT(*) DESC, k.mtu LIMIT 1
  )
  SELECT MIN(c.origin, c.target) AS node, MAX(c.origin, c.target) AS other, a.device AS device, a.mtu AS mtu, b.device AS other_device,
    b.mtu AS other_mtu, u.mtu AS usual_mtu, o.host AS host, MAX(CASE WHEN c.result = 'large_lost' THEN c.source END) AS source,
    CASE WHEN MIN(a.mtu, b.mtu) > u.mtu THEN 'their interfaces send larger ones than those of the other machines'
      ELSE 'something between them lets only smaller ones through' END AS why, MAX(c.origin, c.target) AS peer
  FROM broken_contact AS c
  JOIN node AS o ON o.node = MAX(c.origin, c.target)
  LEFT JOIN network_card AS a ON a.node = MIN(c.origin, c.target)
  LEFT JOIN network_card AS b ON b.node = MAX(c.origin, c.target)
  LEFT JOIN usual AS u
  WHERE c.origin <> 'rcdoctor' AND (c.result = 'large_lost'
    -- Connected, and then silence: with interfaces that differ from the others', that is their size.
    OR c.result IN ('silent', 'down', 'unresponsive') AND c.holds = 'packets' AND MIN(a.mtu, b.mtu) > u.mtu)
  GROUP BY MIN(c.origin, c.target), MAX(c.origin, c.target)
  UNION ALL
  SELECT p.node, NULL, NULL, NULL, NULL, NULL, NULL, n.host, 'PING to ' || p.node, 'something between them lets only smaller ones through', 'this machine'
  FROM probe AS p JOIN node AS n ON n.node = p.node
  WHERE p.kind = 'path' AND p.result = 'large_lost'
message: "large packets get lost between {node:node} and {peer:node} (MTU): {why}"
impact: "they connect and then hang: bus pings, full syncs and large values never arrive"
explain: |
  An interface sends packets up to its MTU. If a switch, a tunnel or the other machine accepts only smaller ones, larger ones are dropped
  silently. Small ones still get through, so connecting works, and so does PING. Jumbo frames (MTU 9000) that were set on some machines only are the usual
  reason; a VPN or an overlay network that needs room for its own headers is another.
  By hand: ping -M do -s 1472 fails where ping -s 100 works.
explains:
  - network/peer-link-broken
  - network/bus-port-blocked
  - network/bus-way-out-blocked
  - network/packet-loss
  - network/partition
  - network/link-flapping
  - replication/replication-link-down
  - replication/replica-lagging
  - replication/link-flapping
  - topology/no-replica-can-take-over
  - topology/replica-too-stale-to-fail-over
  - topology/orphaned-master
  - topology/node-comes-and-goes
  - topology/fail-flag-stuck
  - topology/node-unresponsive
  - replication/replica-sync-frozen
  - replication/sync-breaks-off
  - replication/full-sync-loop
evidence:
  - { source: "{source}", text: "small packets are answered, one of 9,000 bytes is not" }
  - { source: "{node:node} {device}", text: "MTU {mtu}" }
  - { source: "{other:node} {other_device}", text: "MTU {other_mtu}" }
  - { source: "most machines", text: "MTU {usual_mtu}" }
falsepositives:
  - "A server that hangs for a second while its port is probed."
references:
  - "https://datatracker.ietf.org/doc/html/rfc2923"
fix:
  - advice: |
      Give both machines the same MTU as the others, and persist it in the network configuration:
        ip link set {device} mtu {usual_mtu}
      Find the largest packet that gets through, or let ICMP "fragmentation needed" pass:
        ping -M do -s 1472 {host}
tests:
  - name: jumbo frames on two machines, and a switch that doesn't take them
    given:
      broken_contact: [{ origin: "d:7000", target: "a:7000", purpose: replication, rung: packets, result: large_lost, source: x }]
      network_card:
        - { node: "a:7000", device: eth0, mtu: 9000 }
        - { node: "b:7000", device: eth0, mtu: 1500 }
        - { node: "c:7000", device: eth0, mtu: 1500 }
        - { node: "d:7000", device: eth0, mtu: 9000 }
      node: [{ node: "a:7000", host: a }, { node: "d:7000", host: d }]
    expect: [{ node: "a:7000", other: "d:7000", mtu: 9000, usual_mtu: 1500 }]
  - name: all are alike, and the way between two takes less
    given:
      broken_contact: [{ origin: "a:7000", target: "d:7000", purpose: bus, rung: packets, result: large_lost, source: x }]
      network_card: [{ node: "a:7000", device: eth0, mtu: 1500 }, { node: "d:7000", device: eth0, mtu: 1500 }]
      node: [{ node: "d:7000", host: d }]
    expect: [{ why: something between them lets only smaller ones through }]
  - name: silence between machines with usual interfaces
    given:
      broken_contact: [{ origin: "a:7000", target: "d:7000", purpose: bus, rung: data, result: silent, holds: packets, source: x }]
      network_card: [{ node: "a:7000", device: eth0, mtu: 1500 }, { node: "d:7000", device: eth0, mtu: 1500 }]
      node: [{ node: "d:7000", host: d }]
    expect: []
  - name: a large PING from here gets no answer
    given:
      node: [{ node: "a:1", host: a }, { node: "b:1", host: b }]
      probe: [{ kind: path, node: "a:1", result: large_lost }, { kind: path, node: "b:1", result: clear }]
    expect: [{ node: "a:1", peer: this machine }]
