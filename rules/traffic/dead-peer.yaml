title: One end of a connection stopped responding without closing it
severity: error
basis: observation
key: [server, client]
subjects: { server: node, client: about }
parameters:
  seconds: { default: 2, unit: "s", meaning: "minimum time without an acknowledgment" }
sql: |
  SELECT f.server AS server, f.client_host AS client, MAX(f.unanswered_probes) AS probes, COUNT(*) AS connections,
    MIN(f.stream) AS stream, MIN(f.last_frame) AS frame, SUM(f.unanswered) AS requests,
    NULLIF(CAST(MAX(MAX(COALESCE(f.client_unheard_s, 0), COALESCE(f.server_unheard_s, 0))) AS INTEGER), 0) AS seconds,
    -- A dropped connection never recovers, although connections that were opened after the failure work.
    IIF(MAX((f.unanswered > 0 OR f.unanswered_probes >= 2) AND EXISTS (
      SELECT 1 FROM flow AS n
      WHERE n.server = f.server AND n.client_host = f.client_host AND n.replies > 0 AND n.handshake = 'answered'
        AND n.first_frame > COALESCE(f.unheard_frame, f.last_frame) AND n.client_unheard_s < 1
    )), 'forgotten', 'unknown') AS why, MIN(f.unheard_frame) AS unheard_frame
  FROM flow AS f
  -- In a capture of only one direction, all packets look unacknowledged. In such a capture, only repeated
  -- retransmissions show that the ACKs were really missing.
  WHERE (f.one_sided = 0 OR EXISTS (SELECT 1 FROM flow AS o WHERE o.server = f.server AND o.one_sided = 0)
      OR f.retransmissions >= 5)
    -- The kernel sends ACKs even if the process is slow. Missing ACKs therefore point to the host or the network.
    AND (f.unanswered_probes >= 2 OR f.client_unheard_s >= :seconds OR f.server_unheard_s >= :seconds)
    -- Skip connections with a full receive window, because TCP window probes look like unanswered keepalives. The rules
    -- slow-reader and server-not-reading report full windows.
    AND COALESCE(f.client_zero_windows, 0) + COALESCE(f.server_zero_windows, 0) = 0
    -- Skip cluster bus connections, because other rules check the cluster bus.
    AND f.kind <> 'bus'
    -- If new connections to the server get no response, the rule connect-unanswered reports the problem instead.
    AND NOT EXISTS (SELECT 1 FROM connect_failure AS c
      WHERE c.client = f.client_host AND c.server = f.server AND c.outcome = 'unanswered' AND c.syns >= 2)
  GROUP BY f.server, f.client_host
message: "Packets on {connections:plural(connection)} between {client} and {server:node} were sent repeatedly without
  an acknowledgment{why}"
impact: Requests on such a connection hang until the packets get through or the client times out.
words:
  why:
    forgotten: ". Newer connections work, so a firewall or NAT may have dropped the older connections"
    unknown: ""
explain: |
  Every packet with data is acknowledged, and so are keep-alive probes. The kernel does this even for a frozen process.
  Missing ACKs mean that the host is down, the network is partitioned, or a firewall or NAT has dropped its state for
  the connection.
symptom_of: [network]
may_cause: [replication, traffic/server-stall, network/packet-loss]
evidence:
  - { source: "{client} and {server:node}", text: "no ACK: tcp.stream eq {stream}, frame {frame}" }
  - { source: "{client} and {server:node}", text: "retransmissions for up to {seconds} s" }
falsepositives:
  - "A capture that contains only one direction of the traffic."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Check that both hosts are up, and that no firewall or NAT between them drops the packets.
        if: why = unknown
      - text: Send keepalives more often, so that the firewall or NAT does not drop idle connections. The setting
          affects only new connections.
        if: why = forgotten
        on: server
        set: tcp-keepalive 60
