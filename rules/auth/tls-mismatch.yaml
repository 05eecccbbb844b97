title: Only some nodes use TLS for connections between nodes
severity: warning
basis: observation
blocks: [promotion]
proved_by_files: true
applies: ">=6.0"
obstacles: [cannot_sync]
key: [node, name]
subjects: [node]
optional: [replica_link]
sql: |
  WITH held AS MATERIALIZED (
    SELECT c.node AS node, c.name AS name, c.value AS value, n.cluster_enabled AS in_cluster, n.version_num AS version
    FROM config AS c
    JOIN node AS n ON n.node = c.node AND n.state = 'answered' AND n.known_nodes > 1
    WHERE c.origin = 'live' AND c.name IN ('tls-cluster', 'tls-replication')
  ),
  bus AS (
    SELECT h.value AS value FROM held AS h WHERE h.name = 'tls-cluster' AND h.in_cluster IS NOT 0
    GROUP BY h.value ORDER BY COUNT(*) DESC, h.value DESC LIMIT 1
  ),
  judged AS (
    SELECT h.*, l.status AS link, CASE WHEN h.name = 'tls-cluster' THEN (SELECT b.value FROM bus AS b)
        WHEN p.plain_port IS NULL AND p.tls_port IS NOT NULL THEN 'yes'
        WHEN p.tls_port IS NULL AND p.plain_port IS NOT NULL THEN 'no'
        -- Before 7.2, a cluster replica connects to the kind of port that the cluster bus uses.
        WHEN h.version < 70200 THEN (SELECT b.value FROM bus AS b) END AS usual
    FROM held AS h
    LEFT JOIN replica_link AS l ON l.node = h.node
    -- The setting must fit the ports of the node's master. After a failover, that is one of its current replicas.
    LEFT JOIN node AS p
      ON p.node = COALESCE(l.master, (SELECT MIN(r.node) FROM replica_link AS r WHERE r.master = h.node))
  )
  SELECT j.node AS node, j.name AS name, j.value AS value, j.usual AS usual,
    j.name = 'tls-cluster' AS moves_port,
    IIF(j.name = 'tls-cluster' OR j.link = 'down', 'critical', NULL) AS severity,
    IIF(j.name = 'tls-cluster', NULL, 'replication') AS "case"
  FROM judged AS j
  WHERE j.value <> j.usual
message: '{name} is "{value}" on {node:node}, but "{usual}" on most other nodes'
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
      - text: Then restart the node, because it keeps listening on its old cluster bus port (Redis 7.2.11).
        if: moves_port
        server: restart
        optional: true
cases:
  replication:
    title: A node's tls-replication does not fit the port of its master
    message: 'tls-replication is "{value}" on {node:node}, but its current or future master requires "{usual}"'
    impact: "Unless a proxy adds or removes TLS, the node cannot connect to that master."
    breaks: [replication]
    fix:
      - advice:
          - text: Check that the node has a certificate, a key and a CA.
            if: usual = yes
          - text: Change the setting. The node uses the new value for its next connection to a master.
            set: tls-replication {usual}
  capture:
    severity: error
    basis: observation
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
