title: A node lacks a TLS port or plain-text port that the other nodes have
severity: critical
basis: observation
client_effect: wrong_address
blocks: [promotion]
applies: ">=7.0"
for: cluster
obstacles: [no_route]
key: [node]
subjects: [node]
sql: |
  -- CLUSTER SLOTS shows port 0 for a node that lacks the kind of port (TLS or plain-text) that the client uses.
  -- CLUSTER SHARDS lists both kinds, and so reveals which port is missing.
  SELECT COALESCE(s.node, s.endpoint || ':' || COALESCE(s.plain_port, s.tls_port)) AS node, z.endpoint AS host,
    MIN(z.observer) AS observer, IIF(s.tls_port IS NULL, 'tls-port', 'port') AS setting,
    IIF(s.tls_port IS NULL, 'tls', 'plain') AS clients,
    -- If most masters lack that kind of port, rcdoctor has probably used a port that is only for administration.
    (SELECT 'warning' FROM advertised_endpoint AS e WHERE e.source = z.source AND e.role = 'master'
      GROUP BY e.source HAVING SUM(e.port = 0) * 2 > COUNT(*)) AS severity
  FROM advertised_endpoint AS z
  JOIN advertised_endpoint AS s ON s.id = z.id AND (s.plain_port IS NULL) <> (s.tls_port IS NULL)
  -- CLUSTER SLOTS also shows port 0 for a master that is flagged noaddr, which is unrelated to TLS.
  LEFT JOIN node_view AS v ON v.subject_id = z.id AND v.health = 'noaddr'
  WHERE z.port = 0 AND z.role = 'master' AND v.subject_id IS NULL
  GROUP BY z.id
message: "{clients} are redirected to {host}:0, because the master {node:node} announces no {setting}"
impact: "These clients can't reach the keys of that master."
words:
  clients: { tls: TLS clients, plain: Clients without TLS }
explain: |
  A node gives a TLS client the TLS ports of the other nodes, and a plain-text client their plain-text ports. If a node
  has no port of that kind, MOVED and CLUSTER SLOTS contain port 0 (Redis 7.2.11 and 8.8.0, Valkey 9.1.0). The cluster
  state stays ok. This usually happens when a node is missed during a migration to TLS.
breaks: [routing]
explains: [auth/tls-refused]
evidence: [{ source: "{observer} CLUSTER SLOTS", text: "host {host}, port 0" }]
falsepositives: ["The cluster is being migrated to or from TLS, and no application connects in this way."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice:
      - text: Set tls-cert-file, tls-key-file and tls-ca-cert-file on {node}, as on the other nodes.
        if: setting = tls-port
      - text: Set {setting} on {node} to a free port, at run time and in the config file. Until then, that node can't
          serve both TLS and plain-text clients.
cases:
  no_tls_port:
    blocks: []
    severity: warning
    basis: observation
    client_effect: none
    sql: |
      -- Unlike CLUSTER SLOTS, CLUSTER SHARDS reveals a missing TLS port even if rcdoctor connects without TLS.
      SELECT COALESCE(s.node, s.endpoint || ':' || s.plain_port) AS node, MIN(s.observer) AS observer,
        s.plain_port AS port, 'tls-port' AS setting
      FROM advertised_endpoint AS s
      WHERE s.plain_port IS NOT NULL AND s.tls_port IS NULL
        AND s.observer IN (SELECT t.observer FROM advertised_endpoint AS t WHERE t.tls_port IS NOT NULL)
        AND s.id NOT IN (SELECT z.id FROM advertised_endpoint AS z WHERE z.port = 0 AND z.role = 'master')
      GROUP BY s.id
    message: "{node:node} announces no tls-port, although other nodes do"
    impact: "TLS clients get port 0 for this node. While the node is a master, TLS clients can't reach its keys."
    evidence: [{ source: "{observer} CLUSTER SHARDS", text: "port {port}, no tls-port" }]
