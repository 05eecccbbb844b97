title: A client connects to the cluster bus port instead of the client port
severity: error
basis: observation
client_effect: requests_fail
key: [client, port]
subjects: { node: node, client: about }
parameters:
  minimum:
    default: 3
    unit: "connections"
    meaning: "minimum number of connections; fewer may be a port scan or a typo"
sql: |
  SELECT s.client AS client, COALESCE(s.node, s.server) AS node, s.server AS port, s.count AS count,
    s.first_frame AS first_frame, s.stream AS stream
  FROM traffic_unparsed AS s
  WHERE s.bus = 1 AND s.kind = 'resp' AND s.count >= :minimum
message: "{client} sends commands to {port}, which is the cluster bus port of {node:node} ({count:plural(connection)})"
impact: "The node closes these connections without replying to any command."
explain: |
  The bus port (client port + 10000) is for node-to-node traffic. An application that connects to this port gets no
  reply and reconnects. The port is often copied by mistake from CLUSTER NODES, where it appears after the @.
breaks: [sessions]
explains: [traffic/foreign-bus-node]
evidence:
  - { source: "{client} to {port}", text: "commands on a bus port: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A scanner that tries each port once."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice:
      - text: Configure the application on {client} with the client port of {node} instead of the bus port.
