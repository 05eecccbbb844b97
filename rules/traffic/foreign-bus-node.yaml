title: A cluster bus port receives traffic in another protocol
severity: warning
basis: observation
key: [client, server]
subjects: { server: node, client: about }
sql: |
  SELECT s.client AS client, COALESCE(s.node, s.server) AS server, s.server AS port, s.kind AS kind, s.count AS count,
    s.first_frame AS first_frame, s.stream AS stream
  FROM traffic_unparsed AS s
  WHERE s.bus = 1 AND NOT EXISTS (SELECT 1 FROM bus_node AS b
    WHERE b.host = s.client AND s.kind = 'tls' AND s.count >= 3)
message: "{client} sends non-cluster traffic to the cluster bus port {port} ({count:plural(connection)})"
impact: The node logs "Bad message length or signature" and closes each connection. The sender may be a port scanner.
explain: |
  The bus port accepts only messages from cluster nodes. Monitoring agents and port scanners that try every port, and
  clients that use port + 10000 by mistake, get disconnected. The bus has no password, so restrict access to the nodes.
evidence:
  - { source: "{client} to {port}",
      text: "data that is not a bus message ({kind}): frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "Nodes whose messages are truncated in the capture."
references:
  - "redis/redis#9781"
fix:
  - advice:
      - text: >-
          Find the process on {client}, and configure it to use the client port. Allow only cluster nodes to reach the
          bus ports.
