title: A server is set up differently than an application may expect
severity: notice
basis: observation
suspect: true
key: [node, what, name]
subjects: [node]
optional: [client_route, config, missing_command, unknown_member, shard, info]
sql: |
  WITH seed AS (
    SELECT n.*, r.result, r.addresses IS NOT NULL OR r.result = 'tls_only' AS uses_tls
    FROM complaint, node AS n LEFT JOIN client_route AS r ON r.node = n.node AND r.source = 'seed' WHERE n.seed = 1
  ),
  setting AS (
    SELECT k.node, k.name, k.value FROM complaint, config AS k
    WHERE k.shadowed IS NULL AND k.name IN ('timeout', 'tcp-keepalive', 'tls-auto-reload-interval', 'tls-auth-clients',
      'cluster-node-timeout', 'notify-keyspace-events', 'client-output-buffer-limit')
  ),
  subscribed AS (
    SELECT d.master, (SELECT MAX(i.value <> '0') FROM info AS i
      WHERE i.node = d.master AND i.field IN ('pubsub_channels', 'pubsub_patterns')) AS listens
    FROM complaint, shard AS d
  ),
  difference (node, what, name, value, proves) AS (
    SELECT s.node, IIF(s.role = 'sentinel', 'sentinel', 'standalone'), s.role, NULL, 1
    FROM seed AS s WHERE s.role = 'sentinel' OR s.cluster_enabled = 0
    UNION ALL SELECT s.node, 'replica', NULL, NULL, 0 FROM seed AS s WHERE s.role = 'replica'
    UNION ALL SELECT s.node, 'tls_port', NULL, NULL, 0 FROM seed AS s WHERE s.uses_tls
    UNION ALL SELECT s.node, 'plain_port', NULL, NULL, 1 FROM complaint AS c, seed AS s
    WHERE c.symptom = 'tls-handshake' AND s.result IN ('ok', 'tls_off', 'no_password') AND NOT s.uses_tls
      AND (c.address = s.node OR s.tls_port IS NULL)
    UNION ALL SELECT s.node, 'no_password', NULL, NULL, 1 FROM complaint AS c, seed AS s
    WHERE c.symptom = 'auth-without-password' AND s.auth_required = 0
    UNION ALL SELECT MIN(n.node), 'no_sentinel', NULL, NULL, 0 FROM complaint, node AS n
    HAVING MIN(n.state = 'answered' AND n.cluster_enabled = 0 AND n.role <> 'sentinel')
    UNION ALL SELECT n.node, 'not_empty', n.slots_owned, n.keys, 1 FROM complaint AS c, node AS n
    WHERE COALESCE(n.node = c.node, n.seed) AND n.cluster_enabled = 1
      AND (n.known_nodes > 1 OR n.slots_owned > 0 OR n.keys > 0)
    UNION ALL SELECT a.node, 'two_clusters', b.node, NULL, 1 FROM seed AS a JOIN seed AS b ON a.node < b.node
    WHERE a.slots_owned > 0 AND b.slots_owned > 0 AND 2 = (SELECT COUNT(DISTINCT u.observer) FROM unknown_member AS u
      WHERE u.observer IN (a.node, b.node) AND u.node IN (a.node, b.node))
    UNION ALL SELECT m.node, 'no_command', m.command, NULL, 1 FROM complaint AS c, missing_command AS m
    WHERE c.command = m.command OR c.command LIKE m.command || '|%'
    UNION ALL SELECT r.node, 'certificate', r.endpoint, r.addresses, c.symptom = 'certificate-name'
    FROM complaint AS c, client_route AS r WHERE r.certificate_fits = 0
    UNION ALL SELECT k.node, 'setting', k.name, k.value, k.name = 'notify-keyspace-events'
    FROM complaint AS c, setting AS k
    WHERE CASE k.name
      WHEN 'tcp-keepalive' THEN k.value = '0'
      WHEN 'tls-auth-clients' THEN k.value = 'yes' AND EXISTS (SELECT 1 FROM seed AS s WHERE s.uses_tls)
      WHEN 'cluster-node-timeout' THEN CAST(k.value AS INTEGER) < 2000
      WHEN 'client-output-buffer-limit' THEN k.value NOT LIKE 'normal 0 0 0%'
      WHEN 'notify-keyspace-events'
        THEN c.symptom = 'missing-key-events' AND (k.value NOT GLOB '*[KE]*' OR k.value NOT GLOB '*[^KE]*')
      ELSE k.value <> '0' END
    UNION ALL SELECT MIN(IIF(m.listens, NULL, m.master)), 'no_subscriber', SUM(m.listens), COUNT(*),
      c.symptom = 'missing-key-events'
    FROM complaint AS c, subscribed AS m
    WHERE EXISTS (SELECT 1 FROM setting AS k WHERE k.name = 'notify-keyspace-events' AND k.value <> '')
    HAVING SUM(m.listens) BETWEEN 1 AND COUNT(*) - 1
  )
  SELECT d.*, IIF(d.proves, 'warning', NULL) AS severity,
    GROUP_CONCAT(d.node, ' ') OVER (PARTITION BY d.what, d.name) AS nodes
  FROM difference AS d
message: "{node:node} {what}"
impact: This is harmless by itself, but an application that expects another setup fails.
words:
  what:
    sentinel: runs in Sentinel mode
    standalone: is a {name} that is not in cluster mode
    replica: is a replica
    tls_port: accepts only TLS connections on this port
    plain_port: responds without TLS
    no_password: requires no password
    no_sentinel: is not in cluster mode, and no Sentinel was found
    not_empty: "is not a new node (slots: {name}, keys: {value})"
    two_clusters: and {name} both own slots, and do not know each other
    no_command: does not have the command {name}
    certificate: has a certificate that is valid for {value}, but not for {name}
    setting: has {name} "{value}"
    no_subscriber: has no subscriber, although keyspace events are enabled and {name} of {value} masters have one
explain: |
  Cluster mode, TLS, passwords and timeouts are choices, so a scan does not report them. They become a cause if the
  error of an application shows that it expects something else, as a cluster client does of a standalone server.
falsepositives: ["An application that uses other servers than the examined ones."]
references: ["https://redis.io/docs/latest/develop/clients/"]
fix:
  - advice:
      - text: Change the settings of the application to match the server.
