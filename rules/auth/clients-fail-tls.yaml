title: Other clients keep failing the TLS handshake
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  WITH known(pattern, why) AS (
    VALUES
      ('%alert bad certificate%', 'they reject its certificate, usually because it does not name the address that they use'),
      ('%alert certificate unknown%', 'they do not trust its certificate: they lack the CA, or it sends no intermediate certificate'),
      ('%alert unknown ca%', 'they do not trust its certificate: they lack the CA, or it sends no intermediate certificate'),
      ('%alert certificate expired%', 'by their clocks its certificate or CA has expired'),
      ('%certificate verify failed%', 'it rejects their certificates, which are expired or from another CA'),
      ('%did not return a certificate%', 'they have no client certificate, which tls-auth-clients requires'),
      ('%no shared cipher%', 'they support none of its ciphers'),
      ('%unsupported protocol%', 'they support none of its tls-protocols'),
      ('%wrong version number%', 'they do not use TLS')
  )
  SELECT e.node AS node, e.file AS file, e.text AS text, e.recent_count AS times, k.why AS why,
    IIF(e.age_seconds < 3, 'error', NULL) AS severity
  FROM log_event AS e
  JOIN node AS n ON n.node = e.node AND n.state = 'answered'
  JOIN known AS k ON e.text LIKE k.pattern
  WHERE e.kind = 'accept-failed' AND e.text LIKE '%client connection%' AND e.recent_count >= 10 AND e.age_seconds < 60
message: "clients of {node:node} fail the TLS handshake: {why}"
impact: "these clients can't connect; {times:plural(attempt)} failed in ten minutes"
explain: |
  This scan got through, but other clients may check more, or have other certificates. The server logs the reason of each
  failed handshake; the last one is shown.
explains: [clients/connection-churn]
evidence:
  - { source: "{file}", text: "{text}" }
falsepositives:
  - "A port scanner, or a health check that does not speak TLS."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"
fix:
  - advice: |
      Compare the node's certificates and protocol with the TLS settings of the client:
        openssl s_client -connect {node} -showcerts
tests:
  - name: a certificate without its address
    given:
      node: [{ node: "h:1", state: answered }]
      log_event: [{ node: "h:1", kind: accept-failed, recent_count: 21, age_seconds: 1, text: "Error accepting a client connection: alert bad certificate" }]
    expect: [{ node: "h:1" }]
  - name: somebody tried twice
    given:
      node: [{ node: "h:1", state: answered }]
      log_event: [{ node: "h:1", kind: accept-failed, recent_count: 2, age_seconds: 1, text: "Error accepting a client connection: alert bad certificate" }]
    expect: []
