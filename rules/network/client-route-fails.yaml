title: rcdoctor fails on the way that a client takes to a node
severity: warning
basis: observation
suspect: true
key: [node, what]
subjects: [node]
optional: [client_route, info]
sql: |
  WITH seed AS (SELECT r.* FROM client_route AS r WHERE r.source = 'seed'),
  failure AS (
    SELECT n.node, COALESCE(NULLIF(s.result, 'ok'), n.state) AS result, COALESCE(s.detail, n.detail) AS detail,
      n.obstacle, n.tls_failure,
      -- Of several seeds, the application has met the one in its message, or else the first.
      n.node IS c.node OR c.address IS NULL
        AND (SELECT u.targets || ' ' FROM run AS u) LIKE s.endpoint || ':' || s.port || ' %'
        OR NOT EXISTS (SELECT 1 FROM seed AS o WHERE o.result = 'ok') AS is_used
    FROM complaint AS c, node AS n LEFT JOIN seed AS s ON s.node = n.node
    WHERE s.result <> 'ok' OR n.obstacle IS NOT NULL
      OR n.state IN ('protected', 'loading', 'no_password', 'wrong_password', 'tls')
  )
  SELECT f.node AS node, COALESCE(f.detail, f.result) AS detail,
    COALESCE(f.obstacle, f.tls_failure,
      IIF(is_unreachable(f.result) AND f.result <> 'unresolvable', 'unreachable', f.result)) AS what,
    IIF(is_connect_failure(f.result) AND f.result <> 'unresolvable' AND f.is_used IS NOT 1, 'notice', NULL) AS severity
  FROM failure AS f
  UNION ALL
  SELECT i.node, 'loading:' || i.value, 'loading', NULL
  FROM complaint, node AS n CROSS JOIN info AS i ON i.node = n.node AND i.field = 'loading' WHERE i.value <> '0'
  UNION ALL
  SELECT r.node, 'CLUSTER SLOTS: ' || COALESCE(r.endpoint, '') || ':' || r.port || ', ' || COALESCE(r.detail, r.result),
    'announced', NULL
  FROM complaint, client_route AS r JOIN node AS n ON n.node = r.node AND n.state = 'answered'
  WHERE r.source = 'CLUSTER SLOTS'
    AND (r.result = 'other_node' OR is_connect_failure(r.result) AND r.result <> 'unresolvable')
message: "A client on this host can't use {node:node}: {detail}"
impact: An application that connects in the same way fails too.
explain: |
  rcdoctor connects as a client does: first to the seed, and then to each address in the slot map. By itself, a failure
  may only mean that rcdoctor was given the wrong address or options. It confirms the same error of an application.
falsepositives: ["The application runs in another network, or uses other addresses or credentials."]
references: ["https://redis.io/docs/latest/develop/reference/clients/"]
fix:
  - advice:
      - text: Test the connection from the application's host.
        shell: nc -vz -w 3 {node.host} {node.port}
        where: local
        read_only: true
