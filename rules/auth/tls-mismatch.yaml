title: Only some nodes use TLS for connections between nodes
severity: critical
blocks: [promotion]
applies: ">=6.0"
replaces: [traffic/bus-tls-mismatch]
key: [node, name]
subjects: [node]
sql: |
  WITH held AS (
    SELECT c.node AS node, c.name AS name, c.value AS value
    FROM config AS c
    JOIN node AS n ON n.node = c.node AND n.state = 'answered' AND n.known_nodes > 1
    WHERE c.origin = 'live' AND c.name IN ('tls-cluster', 'tls-replication')
  ),
  counted AS (
    SELECT h.name AS name, h.value AS value, COUNT(*) AS nodes,
      ROW_NUMBER() OVER (PARTITION BY h.name ORDER BY COUNT(*) DESC, h.value DESC) AS place
    FROM held AS h
    GROUP BY h.name, h.value
  )
  SELECT h.node AS node, h.name AS name, h.value AS value, c.value AS usual, c.nodes AS nodes
  FROM held AS h
  JOIN counted AS c ON c.name = h.name AND c.place = 1
  WHERE h.value <> c.value
    -- Since 7.2, a cluster replica can connect to either the TLS port or the plain-text port of its master.
    -- Different values of tls-replication are therefore harmless if all nodes have both ports.
    AND NOT (h.name = 'tls-replication' AND (
      SELECT MIN(COALESCE(n.plain_port AND n.tls_port AND n.cluster_enabled AND n.version_num >= 70200, 0))
      FROM node AS n WHERE n.state = 'answered'
    ))
message: "{name} is \"{value}\" on {node:node}, but \"{usual}\" on {nodes:plural(other node)}"
impact: "Once a replication or cluster bus link with mismatched TLS settings drops, the nodes cannot reconnect."
explain: |
  tls-cluster controls whether the cluster bus uses TLS, and tls-replication controls whether replicas use TLS to
  connect to their masters.
  There is no negotiation: a node that uses TLS and one that does not cannot communicate on that channel.
  Links established before the change stay up, so the failure appears after the next restart or network interruption.
  CLUSTER SLOTS also gives clients the port that matches this setting. A node in the wrong mode announces port 0 or the
  plain-text port, and clients with TLS can't connect. Nodes that differ in tls-cluster may swap each other's plain-text
  and TLS ports (Redis 8.8.0, Valkey 9.1.0). The certificates are not the cause.
breaks: [connections]
# If tls-cluster differs between two nodes, a node can mistake its peer's plain-text port for the TLS port.
explains:
  - auth/clients-fail-tls
  - traffic/bus-port-refused
  - traffic/foreign-bus-node
  - network/stale-ip-after-restart
  - network/moved-port-zero
evidence: [{ node: node, config: "{name}" }]
falsepositives: ["The cluster is being moved to TLS node by node, with links kept up on purpose."]
references:
  - "redis/redis#8134"
  - "redis/redis#12006"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"
fix:
  - advice:
      - text: Check that the node has a TLS port, a certificate, a key and a CA.
        if: usual = yes
      - text: >-
          Change this node to match the majority. If you intend to set {name} to "{value}" on all nodes, change the
          other nodes instead.
        set: "{name} {usual}"
cases:
  capture:
    severity: error
    key: [client, server]
    subjects: { server: about, client: about }
    sql: |
      SELECT s.client AS client, COALESCE(s.node, s.server) AS server, s.server AS port, s.count AS count,
        s.first_frame AS first_frame, s.stream AS stream
      FROM traffic_unparsed AS s
      WHERE s.bus = 1 AND s.kind = 'tls' AND s.count >= 3
        -- Any process can connect to a bus port, so ignore connections from hosts that run no cluster node.
        AND (EXISTS (SELECT 1 FROM bus_node AS b WHERE b.host = s.client)
          OR EXISTS (SELECT 1 FROM bus_gossip AS g WHERE g.subject LIKE s.client || ':%'))
    message: >-
      A node on {client} uses TLS to connect to the plain-text cluster bus port {port} ({count:plural(connection)},
      first in frame {first_frame})
    impact: "The two nodes cannot communicate, and may flag each other as failing."
    evidence:
      - { source: "{client} to {port}",
          text: "TLS on a plain-text cluster bus port: frame {first_frame}, tcp.stream eq {stream}" }
    fix:
      - advice:
          - text: Set tls-cluster to the same value on all nodes.
