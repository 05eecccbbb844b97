title: Small packets get through, full-size ones are lost
severity: error
applies: ">=3.0"
key: [host]
subjects: []
sql: |
  SELECT f.client_host AS host, MIN(f.server) AS server, COUNT(DISTINCT f.server) AS servers, COUNT(*) AS connections,
    PRINTF('%.1f', MAX(f.client_unheard_s + f.server_unheard_s)) AS seconds, MIN(f.stream) AS stream, MIN(f.first_frame) AS frame,
    MAX(f.client_bytes, f.server_bytes) AS bytes
  FROM flow AS f
  -- The handshake was answered, and the first full segment never, however often it was sent again.
  WHERE f.handshake = 'answered' AND f.retransmissions >= 3
    AND (f.client_unheard_s >= 1 AND f.client_bytes BETWEEN 1000 AND 9000 OR f.server_unheard_s >= 1 AND f.server_bytes BETWEEN 1000 AND 9000)
  GROUP BY f.client_host
  HAVING COUNT(*) >= 2
message: "{host} connects to {servers:plural(server)}, and then each full-size packet is lost, for example to {server:node}: the path MTU is too small"
impact: "short commands work, but cluster bus pings (2 kB and more), replication and large values don't: nodes consider each other failed"
explain: |
  Connections succeed, so routes and firewalls are fine. Then a full-size segment is retransmitted without an
  acknowledgement: a tunnel, VPN or switch on the path passes smaller packets only, and its message about that (ICMP "fragmentation
  needed") does not get back.
  By hand: ping -M do -s 1472 fails where ping -s 1000 works.
explains:
  - traffic/retransmissions
  - traffic/dead-peer
  - traffic/half-open-link
  - traffic/server-not-reading
  - traffic/network-slow
  - traffic/pfail
  - traffic/lonely-suspicion
  - traffic/node-failed
  - traffic/bus-slow
  - traffic/cluster-state-down
  - traffic/clusterdown
evidence:
  - { source: "{host} to {server:node}", text: "{connections:plural(connection)}, up to {seconds} s without an acknowledgement, tcp.stream eq {stream}" }
falsepositives:
  - "A firewall that lets the handshake through and drops what follows: then small packets get lost, too."
references:
  - "https://www.rfc-editor.org/rfc/rfc2923"
fix:
  - advice: |
      Find the largest packet that gets through, from {host}, and set that on all machines, or let ICMP type 3 code 4 pass:
        ping -M do -s 1472 -c 3 HOST; ping -M do -s 1372 -c 3 HOST
        ip link set dev eth0 mtu 1400
tests:
  - name: a path of 1400 bytes between machines of 1500
    given:
      flow:
        - { kind: bus, client_host: a, server: "b:17000", handshake: answered, client_bytes: 1448, server_bytes: 0, retransmissions: 12, client_unheard_s: 5.0, server_unheard_s: 0.0, stream: 1, first_frame: 1 }
        - { kind: bus, client_host: a, server: "c:17000", handshake: answered, client_bytes: 1448, server_bytes: 0, retransmissions: 12, client_unheard_s: 5.0, server_unheard_s: 0.0, stream: 2, first_frame: 2 }
    expect: [{ host: a, server: "b:17000", servers: 2, seconds: "5.0" }]
  - name: a firewall that forgot a connection, and packets lost at random
    given:
      flow:
        - { kind: resp, client_host: a, server: "b:7000", handshake: missed, client_bytes: 1448, server_bytes: 0, retransmissions: 12, client_unheard_s: 5.0, server_unheard_s: 0.0, stream: 1, first_frame: 1 }
        - { kind: resp, client_host: a, server: "b:7000", handshake: answered, client_bytes: 90448, server_bytes: 9000, retransmissions: 12, client_unheard_s: 0.4, server_unheard_s: 0.2, stream: 2, first_frame: 2 }
    expect: []
