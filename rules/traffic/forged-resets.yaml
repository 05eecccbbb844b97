title: "A device on the network path appears to reset connections"
severity: error
basis: inferred_cause
rests_on: packets that followed a reset
client_effect: disconnected
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT h.client AS client, h.node AS node, h.count AS count, h.first_frame AS first_frame, h.stream AS stream
  FROM traffic_pattern AS h
  -- The packet order is unreliable across several capture files, so a real reset could look like a forged one.
  WHERE h.access_pattern = 'forged_reset' AND h.count >= 3 AND (SELECT COUNT(*) FROM capture_file) = 1
message: "Connections between {client} and {node:node} were reset {count:plural(time)}, probably by a firewall or
  intrusion prevention system. The resets look forged, because their apparent sender kept using the connections"
impact: "Requests in flight fail. If the content of a request triggers the reset, every retry also fails."
explain: |
  A kernel that has reset a connection sends nothing more on it. Here the apparent sender of the reset kept using the
  connection, so the reset came from somewhere else.
breaks: [sessions]
explains: [traffic/closed-without-reply]
may_cause: [full_sync]
evidence:
  - { source: "{client} and {node:node}",
      text: "the apparent sender of the RST kept sending: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A network that reorders the last packets of connections."
references:
  - "https://www.rfc-editor.org/rfc/rfc3360"
fix:
  - advice:
      - text: Make the firewalls between these hosts pass traffic on the server's ports without inspection. In
          Wireshark, the last data of TCP stream {stream} often shows what triggered the reset.
