title: A TLS certificate has expired or expires soon
severity: warning
basis: observation
applies: ">=6.0"
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, c.days_left AS days_left, c.valid_until AS valid_until,
    IIF(c.days_left < 0, 'expired', 'expiring') AS how, IIF(c.days_left < 0, 'error', NULL) AS severity,
    (SELECT f.value FROM config AS f
      WHERE f.name = 'tls-cert-file' AND f.node = c.node AND f.origin = 'live') AS cert_file
  FROM certificate AS c
  -- Warn 30 days ahead, because a manual renewal can take a month. Automatic renewal normally happens earlier.
  WHERE c.days_left < 30
message: "The TLS certificate of {node:node} {how} (valid until {valid_until})"
impact: >-
  Clients that verify the certificate cannot connect once it has expired. With tls-cluster or tls-replication, other
  nodes cannot connect either.
words:
  how:
    expired: has expired
    expiring: expires soon
explain: |
  The cluster gives no warning before a certificate expires. Established connections stay open, so the expiration has
  little immediate effect. Failures appear node by node, with each reconnect, restart and failover.
  rcdoctor checks only the server's own certificate, not the intermediate certificates.
  Since 6.2, a certificate can be replaced without a restart. Install the new files and set the directive again. New
  connections then use the new certificate.
  Valkey 9.1.0 also reports its client certificate and the CA that expires first, in INFO tls. Its automatic reload
  (tls-auto-reload-interval) misses a CA that is appended to tls-ca-cert-file, so set that directive again as well.
evidence:
  - { source: "TLS handshake with {node:node}", text: "valid until {valid_until}, {days_left:plural(day)} left" }
falsepositives:
  - "The certificate is renewed automatically a few days before it expires."
  - "The CA file contains several CAs, and no certificate in use was issued by the one that expires."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice:
      - text: Replace the certificate and key files with the renewed ones. Then reload both files with this command,
          which needs no restart (6.2+).
        run: CONFIG SET tls-cert-file {CERT_FILE}
cases:
  loaded:
    basis: observation
    key: [node, setting]
    sql: |
      WITH kind (name, setting) AS (
        VALUES ('server', 'tls-cert-file'), ('client', 'tls-client-cert-file'), ('ca', 'tls-ca-cert-file')
      )
      SELECT i.node AS node, k.setting AS setting, i.field AS field, i.value AS seconds, f.value AS cert_file,
        IIF(CAST(i.value AS INTEGER) <= 0, 'expired', 'expiring') AS how,
        IIF(CAST(i.value AS INTEGER) <= 0 AND k.name <> 'ca', 'error', NULL) AS severity
      FROM kind AS k
      -- A missing certificate looks expired in INFO tls (0 seconds left).
      -- Only a loaded certificate has a serial number.
      JOIN config AS f ON f.name = k.setting AND f.origin = 'live' AND f.value <> ''
      JOIN info AS i ON i.node = f.node AND i.field = 'tls_' || k.name || '_cert_expires_in_seconds'
      JOIN info AS s ON s.node = f.node AND s.field = 'tls_' || k.name || '_cert_serial' AND s.value <> 'none'
      WHERE CAST(i.value AS INTEGER) < 30 * 86400
        AND NOT (k.name = 'server' AND i.node IN (SELECT c.node FROM certificate AS c))
    message: "A certificate that {node:node} has loaded from {setting} {how}"
    impact: "New TLS connections that depend on this certificate fail once it has expired."
    evidence: [{ source: "{node} INFO tls", text: "{field}:{seconds}" }, { node: node, config: "{setting}" }]
    fix:
      - advice:
          - text: Renew the certificate in {cert_file}, or remove the certificate if it is no longer used. Then reload
              the file with this command.
            run: CONFIG SET {setting} {cert_file}
