title: A host misroutes packets addressed to other nodes
severity: error
basis: observation
blocks: [promotion]
key: [node]
subjects: [node]
sql: |
  WITH wrong AS (
    SELECT p.node AS node, p.peer AS peer, p.home AS home, p.device AS device, p.route AS route, p.card AS card,
      k.card AS real_card,
      CASE WHEN p.device IS NULL AND p.route GLOB '[bputr]* *.*' AND p.route NOT GLOB '*:*' THEN 'blackhole'
        WHEN p.device IS NULL THEN 'no_route'
        WHEN p.device <> p.home THEN 'interface'
        WHEN p.near AND p.gateway IS NOT NULL THEN 'router'
        ELSE 'mac' END AS how
    FROM network_path AS p
    LEFT JOIN network_card AS k ON k.node = p.peer
    WHERE p.device IS NULL OR p.device <> p.home OR p.near AND (p.gateway IS NOT NULL OR p.card <> k.card)
  )
  SELECT w.node AS node, h.machine AS machine, w.how AS how, w.device AS device, w.home AS home, w.route AS route,
    COUNT(DISTINCT w.peer) AS peers, MIN(w.peer) AS example, n.host AS host,
    IIF(w.how = 'mac' OR w.route LIKE 'RTNETLINK%' OR w.route LIKE 'local %', NULL, w.route) AS wrong_route,
    -- Suggest deleting only a route that discards packets. Any other route may be the host's only one to the peer.
    w.how = 'blackhole' AND w.route NOT LIKE '%default%' AS removable,
    -- A second network, a gateway or proxy ARP may all be intended.
    IIF(w.how IN ('interface', 'router', 'mac') AND (w.route LIKE 'local %') IS NOT 1, 'unusual', NULL) AS "case",
    IIF(w.how = 'mac', n.host, NULL) AS neighbour, IIF(w.how = 'mac', w.card, NULL) AS card,
    IIF(w.how = 'mac', w.real_card, NULL) AS real_card
  FROM wrong AS w
  -- An unusual route may be intentional, so report the route only if a connection between the two nodes is broken.
  JOIN broken_connection AS c ON c.layer IN ('packets', 'data')
    AND (c.origin = w.node AND c.target = w.peer OR c.origin = w.peer AND c.target = w.node)
  -- If a node on this same host refuses connections, the node has probably stopped and the route is correct.
  JOIN node AS n ON n.node = w.peer AND NOT (n.state = 'refused' AND COALESCE(w.route, '') LIKE 'local %')
  LEFT JOIN host_process AS h ON h.node = w.node
  -- An unusual route works if it leads to the peer's client port, and is not to blame if the peer's host is down.
  WHERE "case" IS NULL OR is_unreachable(n.state) IS NOT 1 AND NOT EXISTS (SELECT 1 FROM probe AS t
    WHERE t.kind = 'peer-client-port' AND t.origin = w.node AND t.node = w.peer AND t.result = 'open')
  GROUP BY w.node
message: "Host \"{machine}\" misroutes packets addressed to {peers:plural(other node)}: {how}"
impact: Connections on this route fail in both directions, because host "{machine}" also misroutes its replies.
words:
  how:
    blackhole: "a route discards the packets"
    no_route: "the routing table has no matching route"
    interface: "a route sends the packets through an interface that does not have the node's address"
    router: "a route sends the packets to a gateway, although the hosts are on the same network"
    mac: "the ARP table has the wrong MAC address"
explain: |
  A VPN client, a container engine or a virtual switch adds its own networks. If one of them overlaps with the cluster's
  network, its route is more specific and wins: packets for some nodes are sent into a tunnel or a bridge, while the
  other nodes remain reachable. A stale entry in the neighbour table, or two hosts with one address, have the same
  effect.
  To check manually: run ip route get ADDRESS and ip neigh on the affected host.
breaks: [address, network]
explains: [network/firewall-drops, network/large-packets-lost]
evidence:
  - { source: "{machine} ip route get, for {example:node}", text: "{route}" }
  - { source: "{machine} interface with the node's address", text: "{home}" }
  - { source: "{machine} ip neigh, for {example:node}", text: "{card}, but that host has {real_card}" }
falsepositives:
  - "Nodes that are reached over a second network intentionally. In that case, the path works, and nothing is reported."
references: ["https://man7.org/linux/man-pages/man8/ip-route.8.html"]
fix:
  - advice:
      - text: As root, delete the route that discards the packets, unless it is intended.
        if: removable
        shell: ip route del {wrong_route:words}
        where: host
      - text: Check the routes and addresses of the host, and restore the route to {host}. If a VPN or a bridge added a
          wrong route, move that network to another address range.
        if: [not removable, not neighbour]
        shell: ip route show table all
        where: host
        read_only: true
      - text: As root, delete the wrong ARP entry. If the entry comes back, two hosts have the address {neighbour}.
        shell: ip neigh del {neighbour} dev {device}
        where: host
cases:
  unusual:
    title: A host may misroute packets addressed to other nodes
    basis: inferred_cause
    rests_on: an unusual route to nodes that are unreachable
    suspect: true
    explains: []
    message: "Host \"{machine}\" can't reach {peers:plural(other node)}, and may misroute their packets: {how}"
