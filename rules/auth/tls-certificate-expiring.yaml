title: A TLS certificate has expired or expires soon
severity: error
applies: ">=6.0"
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, c.days_left AS days_left, c.valid_until AS valid_until,
    IIF(c.days_left < 0, 'expired', 'expiring') AS how,
    (SELECT f.value FROM config AS f
      WHERE f.name = 'tls-cert-file' AND f.node = c.node AND f.origin = 'live') AS cert_file
  FROM certificate AS c
  -- A month is what it takes where certificates are ordered by hand; automatic renewal happens earlier.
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
  Since 6.2, a certificate can be replaced without a restart. Install the new files and set the directive again. New
  connections then use the new certificate.
evidence:
  - { source: "TLS handshake with {node:node}", text: "valid until {valid_until}, {days_left:plural(day)} left" }
falsepositives: ["The certificate is renewed automatically a few days before it expires."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice:
      - text: Replace the certificate and key files with the renewed ones. Then set the certificate path again to
          reload the two files without a restart (6.2+).
        run: CONFIG SET tls-cert-file {CERT_FILE}
tests:
  - name: ten days left
    given: { certificate: [{ node: "h:1", valid_until: "2026-12-03T00:00:00Z", days_left: 10 }] }
    expect: [{ node: "h:1", days_left: 10, how: expiring }]
  - name: "it has expired, and the scan ran with --insecure"
    given: { certificate: [{ node: "h:1", valid_until: "2026-11-21T00:00:00Z", days_left: -2 }] }
    expect: [{ how: expired }]
  - name: three months left
    given: { certificate: [{ node: "h:1", valid_until: "2027-02-21T00:00:00Z", days_left: 90 }] }
    expect: []
  - name: the file that the running node has loaded
    given:
      certificate: [{ node: "h:1", days_left: 10 }]
      config:
        - { node: "h:1", name: dir, value: /data, origin: live }
        - { node: "h:1", name: tls-cert-file, value: /old.crt, origin: /redis.conf }
        - { node: "h:0", name: tls-cert-file, value: /other.crt, origin: live }
        - { node: "h:1", name: tls-cert-file, value: /s.crt, origin: live }
    expect: [{ cert_file: /s.crt }]
