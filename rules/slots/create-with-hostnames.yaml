title: CLUSTER MEET failed, probably because it was given a hostname
severity: notice
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, c.failed AS failed
  FROM node AS n
  JOIN command_stat AS c ON c.node = n.node AND c.command = 'cluster|meet'
  -- Skip nodes that have joined a cluster, because the failed CLUSTER MEET no longer matters.
  WHERE n.known_nodes = 1 AND c.failed > 0
message: "CLUSTER MEET failed on {node:node}, and the node has not joined a cluster"
impact: "The node stays outside the cluster, and redis-cli --cluster create waits forever for it to join."
explain: |
  CLUSTER MEET requires an IP address and a port. A host name is refused with "ERR Invalid node address specified", and
  so is a port out of range. Names can be announced to clients (cluster-announce-hostname, since 7.0), but nodes connect
  to each other by IP address.
  To check manually: INFO commandstats shows failed_calls of cluster|meet.
evidence:
  - { source: "{node:node} INFO commandstats", text: "cluster|meet failed_calls={failed}" }
falsepositives:
  - "The node has joined since then."
references: ["redis/redis#2410", "redis/redis#4015", "redis/redis#11148"]
fix:
  - advice:
      - text: Run CLUSTER MEET with an IP address instead of a host name. Set PEER_IP and PEER_PORT to the address and
          client port of another node.
        run: CLUSTER MEET {PEER_IP} {PEER_PORT}
