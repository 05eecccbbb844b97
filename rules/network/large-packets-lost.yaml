title: Large packets are dropped between two hosts
severity: error
basis: observation
blocks: [promotion]
key: [node, other]
subjects: [node, other]
sql: |
  WITH usual AS (
    SELECT k.mtu AS mtu FROM network_card AS k GROUP BY k.mtu ORDER BY COUNT(*) DESC, k.mtu LIMIT 1
  )
  SELECT MIN(c.origin, c.target) AS node, MAX(c.origin, c.target) AS other, o.host AS host,
    a.device AS device, a.mtu AS mtu, b.device AS other_device, b.mtu AS other_mtu, u.mtu AS usual_mtu,
    MAX(CASE WHEN c.result = 'large_lost' THEN c.source END) AS source,
    IIF(MIN(a.mtu, b.mtu) > u.mtu, 'interfaces', 'path') AS why, NULL AS "case"
  FROM broken_connection AS c
  JOIN node AS o ON o.node = MAX(c.origin, c.target)
  LEFT JOIN network_card AS a ON a.node = MIN(c.origin, c.target)
  LEFT JOIN network_card AS b ON b.node = MAX(c.origin, c.target)
  LEFT JOIN usual AS u
  WHERE c.origin <> 'rcdoctor' AND (c.result = 'large_lost'
    -- If a connection opens but gets no reply, and both hosts have a larger MTU than most hosts, large packets are
    -- probably being dropped.
    OR c.result IN ('silent', 'down', 'unresponsive') AND c.holds = 'packets' AND MIN(a.mtu, b.mtu) > u.mtu
      -- A server that is blocked also accepts connections without replying.
      AND c.target IN (SELECT t.node FROM node AS t WHERE t.state = 'answered'))
  GROUP BY MIN(c.origin, c.target), MAX(c.origin, c.target)
  UNION ALL
  SELECT p.node, NULL, n.host, NULL, NULL, NULL, NULL, NULL, NULL, 'path', 'from_here'
  FROM probe AS p JOIN node AS n ON n.node = p.node
  WHERE p.kind = 'path' AND p.result = 'large_lost'
message: "Large packets are dropped between {node:node} and {other:node}: {why}"
impact: "Connections open and then hang, because cluster bus pings, full syncs and large values never arrive."
words:
  why:
    interfaces: "their network interfaces have a larger MTU than those of the other hosts"
    path: "the MTU of the network path is probably too small"
explain: |
  An interface sends packets up to its MTU. If a switch, a tunnel or the other host accepts only smaller packets, larger
  packets are dropped silently. Small packets still get through, so connecting works, and so does PING. Jumbo frames
  (MTU 9000) that were set on some hosts only are the usual cause. Another cause is the header overhead of a VPN or an
  overlay network.
  In a capture the handshake succeeds. The sender's host then shows a full-size segment that is retransmitted without
  an acknowledgement, and the receiver's host shows a gap that is never filled.
  To check manually: ping -M do -s 1472 fails where ping -s 100 works.
breaks: [network]
explains: [replication/replica-sync-frozen, replication/full-sync-loop, traffic/server-not-reading]
evidence:
  - { source: "{source}", text: "small packets get a reply, but a 9,000-byte packet does not" }
  - { source: "{node:node} {device}", text: "MTU {mtu}" }
  - { source: "{other:node} {other_device}", text: "MTU {other_mtu}" }
  - { source: "most hosts", text: "MTU {usual_mtu}" }
falsepositives:
  - "A server that hangs for a second while its port is probed."
  - "A firewall that lets the handshake through and drops what follows. In that case, small packets get lost, too."
references: ["https://datatracker.ietf.org/doc/html/rfc2923", "https://www.rfc-editor.org/rfc/rfc2923"]
fix:
  - advice:
      - text: As root, set the MTU of these two hosts to the value that the other hosts use. Persist the value in the
          network configuration too.
        if: why = interfaces
        shell: ip link set dev {device} mtu {usual_mtu}
        where: host
      - on: other
        shell: ip link set dev {other_device} mtu {usual_mtu}
        where: host
      - text: Find the largest packet that gets through by varying the ping size, starting at 1472 bytes. The path MTU
          is that size plus 28.
        if: why = path
      - if: other
        shell: ping -c 3 -M do -s 1472 {host}
        read_only: true
      - if: not other
        shell: ping -c 3 -M do -s 1472 {host}
        where: local
        read_only: true
      - text: Lower the MTU of both hosts to the path MTU, or allow ICMP "fragmentation needed" between them.
        if: why = path
cases:
  from_here:
    message: "Large packets are dropped between {node:node} and the host that runs rcdoctor: {why}"
    evidence:
      - { source: "PING to {node}", text: "small packets get a reply, but a 9,000-byte packet does not" }
  capture:
    basis: inferred_cause
    rests_on: large segments that stay unacknowledged while small ones arrive
    key: [host]
    subjects: []
    optional: [capture_quality]
    sql: |
      WITH passed AS MATERIALIZED (
        -- The largest segments that have arrived in each direction, by connection.
        SELECT p.client_host AS client, p.server AS server, p.first_frame AS first_frame,
          p.largest_client_segment AS client_bytes, p.largest_server_segment AS server_bytes
        FROM flow AS p
        WHERE MAX(p.largest_client_segment, p.largest_server_segment) >= 1000 AND p.one_sided = 0
          AND p.client_unheard_s + p.server_unheard_s + p.undelivered_bytes + p.unanswered = 0
          -- The capture may have ended before the first retransmission.
          AND (p.seconds >= 1 OR p.closed_by IS NOT NULL)
      )
      SELECT f.client_host AS host, MIN(f.server) AS server, COUNT(DISTINCT f.server) AS servers,
        COUNT(*) AS connections, PRINTF('%.1f', MAX(f.client_unheard_s + f.server_unheard_s)) AS seconds,
        MIN(f.stream) AS stream, MIN(f.first_frame) AS frame
      FROM flow AS f
      -- If the path drops large packets, the TCP handshake succeeds, but the first large segment is never acknowledged.
      WHERE f.retransmissions >= 3 AND MAX(f.client_unheard_s, f.server_unheard_s) >= 1 AND f.unheard_bytes >= 1000
        -- A connection also stalls when a host goes down. A new TCP handshake during the stall rules that out.
        AND EXISTS (SELECT 1 FROM flow AS a
          WHERE a.client_host = f.client_host AND a.server = f.server AND a.handshake = 'answered'
            AND a.first_frame BETWEEN f.unheard_frame AND f.last_frame)
        -- The diagnosis is refuted if that segment arrives later, or a later connection carries segments of its size.
        AND f.unheard_arrived IS NOT 1
        AND NOT EXISTS (SELECT 1 FROM passed AS p
          WHERE p.client = f.client_host AND p.server = f.server AND p.first_frame > f.unheard_frame
            AND IIF(f.client_unheard_s > f.server_unheard_s, p.client_bytes, p.server_bytes)
              >= MIN(f.unheard_bytes, 1440))
      GROUP BY f.client_host
      -- A firewall may have forgotten an older connection.
      HAVING MAX(f.handshake = 'answered' AND COALESCE(f.idle_before_s, 0) < 1)
      UNION ALL
      -- The receiver's host sees only the short last segment of a large message, and never the segments before it.
      SELECT f.client_host, MIN(f.server), COUNT(DISTINCT f.server), COUNT(*),
        PRINTF('%.1f', MAX(COALESCE(f.waited_s, f.idle_seconds, f.seconds))), MIN(f.stream),
        MIN(COALESCE(f.unanswered_frame, f.first_frame))
      FROM flow AS f
      -- TCP repairs random loss well within a second, and packets smaller than 1000 bytes fit on any path.
      WHERE f.undelivered_bytes >= 1000 AND (COALESCE(f.waited_s, f.idle_seconds, f.seconds) >= 1 OR f.closed_by IS NULL
        AND (SELECT JULIANDAY(q.last_at) - JULIANDAY(f.last_at) FROM capture_quality AS q) * 86400 >= 1)
      GROUP BY f.client_host
      HAVING COUNT(*) >= 2
    message: "Full-size packets are dropped between {host} and {server:node}: the path MTU is probably too small"
    evidence:
      - { source: "{host} to {server:node}",
          text: "{connections:plural(connection)}, up to {seconds} s unacknowledged, tcp.stream eq {stream}" }
    fix:
      - advice:
          - text: From {host}, find the largest packet that gets through by varying the ping size, starting at 1472
              bytes. The path MTU is that size plus 28.
            shell: ping -c 3 -M do -s 1472 {server.host}
            where: local
            read_only: true
          - text: Lower the MTU of both hosts to the path MTU, or allow ICMP "fragmentation needed" between them.
