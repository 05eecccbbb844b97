title: A node can't reach the bus port of a healthy node
severity: warning
basis: observation
key: [observer, node]
subjects: { observer: from, node: to }
confirm: 2s
sql: |
  WITH lost AS (
    SELECT c.origin AS origin, c.target AS target, c.layer AS layer, c.result AS result, c.holds AS holds,
      c.since_seconds AS since_seconds, c.source AS source, c.text AS text,
      COUNT(*) OVER (PARTITION BY c.target) AS losers, COUNT(*) OVER (PARTITION BY c.origin) AS losses
    FROM broken_connection AS c
    JOIN node AS n ON n.node = c.target AND n.state = 'answered'
    WHERE c.purpose = 'bus' AND c.origin <> 'rcdoctor'
  )
  SELECT l.origin AS observer, l.target AS node, 'bus' AS purpose, l.layer AS layer, l.result AS result,
    l.since_seconds AS since_seconds, l.source AS source, l.text AS text, n.host AS host,
    COALESCE(n.bus_port, n.port + 10000) AS bus_port,
    CASE WHEN EXISTS (SELECT 1 FROM replica_link AS r WHERE r.status = 'down'
        AND (r.node = l.origin AND r.master = l.target OR r.node = l.target AND r.master = l.origin))
      THEN 'same_shard' END AS "case",
    CASE WHEN l.layer = 'packets' THEN 'no_connection' WHEN l.holds = 'packets' THEN 'packets_lost'
      ELSE 'no_pong' END AS how,
    -- A restart of the target node leaves earlier pings unanswered, even on a working link.
    -- Only a ping that was sent after the restart can show that the link is broken.
    s.lasting AND n.uptime_seconds * 1000 > s.ping_age_ms AS lasting
  FROM lost AS l
  JOIN node AS n ON n.node = l.target
  JOIN member AS m ON m.node = l.target
  LEFT JOIN bus_silence AS s ON (s.observer, s.node) = (l.origin, l.target)
  -- If most links of a node are broken, the fault lies with that node rather than with a single link.
  WHERE l.losers * 2 <= m.observers AND l.losses * 2 <= m.observers
message: "{observer:node} can't reach the cluster bus port of {node:node}, although most other nodes can"
cause: "{how}"
impact: "All slots stay available with one broken link. If more links fail, healthy masters may be failed over and
  failover votes may be lost."
words:
  how:
    no_connection: "connection attempts fail"
    packets_lost: "the connection opens, but packets are then lost (possibly only large ones)"
    no_pong: "pings get no reply"
explain: |
  Every node pings every other node over a separate cluster bus connection. The connection between these two nodes
  fails, although both respond to rcdoctor and reach most other nodes. If the opposite direction works, the node is not
  marked PFAIL, and the only sign is the age of the unanswered ping. If the connection can't be opened, a firewall or a
  route blocks traffic between these two hosts. If it opens but pings get no reply, packets above some size are dropped
  (MTU): a ping is larger than 2,000 bytes.
  To check manually: the fifth field of CLUSTER NODES on the first node is the time of the unanswered ping.
symptom_of: [bus]
evidence:
  - { source: "{source}", text: "{text}" }
falsepositives:
  - "Most other nodes can't reach the node either. It is down, or bus-port-blocked applies."
  - "The node was briefly unavailable, and replies to the next ping."
references:
  - "redis/redis#6205"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice:
      - text: Test the bus port and the route. If the route leads to a local bridge or a VPN, move that network to an
          address range that the cluster does not use.
        if: not how = packets_lost
        on: observer
        shell: nc -vz -w 3 {host} {bus_port}
        read_only: true
      - on: observer
        shell: ip route get {host}
        read_only: true
      - text: If the port is blocked, open it to the other nodes in every firewall on the path (requires root).
        if: not how = packets_lost
        firewall: "{bus_port}"
      - text: Test with large packets. If they are lost, lower the MTU, or allow ICMP "fragmentation needed" on the
          path.
        if: not how = no_connection
        on: observer
        shell: ping -c 3 -M do -s 1472 {host}
        read_only: true
      - text: If the network tests succeed, close the stale bus connection as root. The node reconnects automatically.
        if: [not in container, not how = no_connection]
        on: observer
        shell: ss -K dst {host} dport = {bus_port}
cases:
  same_shard:
    severity: error
    impact: "The replication link between the same two nodes is down too, which may have the same cause."
    breaks: [replication]
  capture:
    severity: error
    basis: observation
    title: The cluster bus between two nodes works in one direction only
    key: [node, host]
    subjects: { node: node, host: about }
    sql: |
      SELECT c.node AS node, c.client AS host, c.server AS server, c.count AS count, c.first_frame AS first_frame,
        c.outcome AS outcome
      FROM connect_failure AS c
      JOIN bus_message AS m ON m.sender = c.node AND m.source = c.server_host AND m.destination = c.client
        AND m.type = 'PING' AND m.last_frame > c.first_frame
      WHERE c.bus = 1 AND (c.count >= 5 OR c.outcome = 'unanswered' AND c.syns >= 3)
        -- If another host can reach the same bus port, the port is open and only this link is broken.
        AND EXISTS (
          SELECT 1 FROM flow AS o WHERE o.server = c.server AND o.kind = 'bus' AND o.last_frame > c.first_frame
            AND o.client_host <> c.server_host
            AND NOT EXISTS (SELECT 1 FROM connect_failure AS d WHERE d.server = o.server AND d.client = o.client_host)
        )
        -- Skip the failure if the same host connects successfully later, because the node was only down temporarily.
        AND NOT EXISTS (
          SELECT 1 FROM flow AS f
          WHERE f.server = c.server AND f.client_host = c.client AND f.handshake = 'answered'
            AND f.first_frame > c.first_frame
        )
      GROUP BY c.node, c.client, c.server, c.outcome
    message: >-
      {host} can't reach the cluster bus port of {node:node}, although the opposite direction works
      ({count:plural(attempt)} {outcome}, first in frame {first_frame})
    impact: "{host} may flag the node as PFAIL. If a majority of masters agree, the node is marked FAIL."
    evidence:
      - { source: "{host} to {server:node}",
          text: "SYN {outcome}: first in frame {first_frame}, while pings from {node} arrive" }
    fix:
      - advice:
          - text: As root, open the bus port to all other nodes.
            firewall: "{server.port}"
          - text: Test the port from {host}.
            shell: nc -vz -w 3 {server.host} {server.port}
            where: local
            read_only: true
    explains: [traffic/node-failed, network/bus-port-blocked]
