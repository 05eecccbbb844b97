title: A node's certificate is not valid for connections to other nodes
severity: warning
basis: observation
blocks: [promotion]
applies: ">=6.0"
key: [node]
subjects: [node]
optional: [member, sentinel]
sql: |
  SELECT c.node AS node, MIN(s.name) AS setting,
    (SELECT f.value FROM config AS f
      WHERE f.name = 'tls-cert-file' AND f.node = c.node AND f.origin = 'live') AS cert_file,
    -- Without a cluster or Sentinels, a master connects to no other server until an operator demotes it.
    IIF(n.cluster_enabled = 0 AND m.master IS NULL AND NOT EXISTS (SELECT 1 FROM sentinel AS t), NULL, 'error')
      AS severity
  FROM certificate AS c
  JOIN node AS n ON n.node = c.node
  LEFT JOIN member AS m ON m.node = c.node
  JOIN config AS s ON s.node = c.node AND s.origin = 'live' AND s.value = 'yes'
    AND (s.name = 'tls-cluster' AND n.cluster_enabled = 1 OR s.name = 'tls-replication')
  WHERE c.client_auth = 0 AND NOT EXISTS (
    SELECT 1 FROM config AS o
    WHERE o.origin = 'live' AND (o.node = c.node AND o.name = 'tls-client-cert-file' AND o.value <> ''
      -- A master with "tls-auth-clients no" needs no client certificate, but the cluster bus still requires one.
      OR o.node = COALESCE(m.master, c.node) AND o.name = 'tls-auth-clients' AND o.value = 'no'
        AND s.name = 'tls-replication')
  )
  GROUP BY c.node
message: "The certificate of {node:node} lacks the extended key usage clientAuth, which {setting} requires"
impact: "Existing links keep working, but the other nodes will reject this node when it reconnects or restarts."
explain: |
  A node that connects to another node presents its certificate as a client certificate, unless tls-client-cert-file
  names a separate one. Redis 8.8.0 loads a certificate that allows only serverAuth without an error, and keeps its open
  links. The outage therefore begins long after the certificate was renewed.
explains: [auth/tls-refused, auth/clients-fail-tls]
breaks: [connections]
evidence:
  - { source: "certificate of {node:node}", text: "extended key usage without clientAuth" }
  - { node: node, config: "{setting}" }
falsepositives: ["A proxy in front of the node presents its own certificate."]
references: ["https://www.rfc-editor.org/rfc/rfc5280#section-4.2.1.12"]
fix:
  - advice:
      - text: Don't restart the node yet. Install a certificate that allows both serverAuth and clientAuth, together
          with its key. Then reload the two files.
        run: CONFIG SET tls-cert-file {CERT_FILE}
      - text: If your CA does not issue such certificates, configure a separate client certificate with
          tls-client-cert-file and tls-client-key-file.
