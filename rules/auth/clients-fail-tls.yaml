title: Clients keep failing the TLS handshake
severity: warning
basis: observation
client_effect: connections_fail
key: [node]
subjects: [node]
tables:
  known:
    columns: [pattern, why]
    rows:
      - ["%alert bad certificate%", wrong_name]
      - ["%alert certificate unknown%", untrusted]
      - ["%alert unknown ca%", untrusted]
      - ["%alert certificate expired%", expired]
      - ["%certificate verify failed%", client_untrusted]
      - ["%did not return a certificate%", no_certificate]
      - ["%no shared cipher%", no_cipher]
      - ["%unsupported protocol%", no_protocol]
      - ["%wrong version number%", plain_text]
confirm: 2s
sql: |
  SELECT e.node AS node, e.file AS file, e.text AS text, e.recent_count AS times, k.why AS why, n.tls_port AS tls_port,
    IIF(q.node IS NULL, 'error', NULL) AS severity,
    -- The message names the client, which may be a Sentinel or a node whose own connection fails.
    (SELECT MIN(host_of(c.origin)) FROM broken_connection AS c WHERE c.target = e.node AND instr(e.text, '(addr=' ||
      host_of(c.origin) || ':')) AS client_host
  FROM log_event AS e
  JOIN node AS n ON n.node = e.node AND n.state = 'answered'
  JOIN known AS k ON e.text LIKE k.pattern
  LEFT JOIN past_failure AS q ON (q.node, q.name) = (e.node, e.kind)
  WHERE e.kind = 'accept-failed' AND e.text LIKE '%client connection%' AND e.recent_count >= 10 AND e.age_seconds < 60
message: "Clients of {node:node} fail the TLS handshake: {why}"
impact: "These clients cannot connect. {times:plural(attempt)} failed in ten minutes."
words:
  why:
    wrong_name: they reject the server's certificate, usually because it does not cover the address that they use
    untrusted: "they do not trust the server's certificate, because the CA or an intermediate certificate is missing"
    expired: they report that the server's certificate or its CA has expired
    client_untrusted: the server rejects their certificates, which have expired or are from an untrusted CA
    no_certificate: they have no client certificate, which tls-auth-clients requires
    no_cipher: they support none of the server's ciphers
    no_protocol: they support none of the TLS versions in tls-protocols
    plain_text: they do not use TLS
  who:
    client: the client rejects the server
    server: the server rejects the client
explain: |
  A scan may succeed while other clients fail, because they verify more strictly or have different certificates. The
  side that rejects a certificate, a version or a cipher ends the handshake with an alert. TLS 1.3 usually encrypts the
  alert, so a capture shows only which side sent it. The server logs the reason for each failure, and rcdoctor shows the
  most recent reason. A TLS port closes a connection that starts in plain text. Any data already sent, possibly
  including a password, crossed the network unencrypted. A plain-text port treats a ClientHello as an inline command,
  and waits for the rest of the command.
breaks: [sessions]
may_cause: [traffic/idle-closed, traffic/closed-without-reply]
evidence: [{ source: "{file}", text: "{text}" }]
falsepositives:
  - "A scanner that tries versions and ciphers, or a health check that does not use TLS."
  - "A capture that contains only the packets sent by the client."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"
  - "https://www.rfc-editor.org/rfc/rfc8446#section-6"
fix:
  - advice:
      - text: Enable TLS in the client, for example with rediss:// instead of redis:// in its URL.
        if: why = plain_text
      - text: Give the clients a valid certificate from a CA that the server trusts (tls-ca-cert-file).
        if: why = no_certificate client_untrusted
      - text: Compare the server's certificate chain, protocol and cipher with the TLS settings of the clients.
        if: not why = plain_text no_certificate client_untrusted
        shell: openssl s_client -host {node.host} -port {TLS_PORT} -showcerts < /dev/null
        where: local
        read_only: true
cases:
  alert:
    title: TLS handshakes fail
    severity: error
    basis: observation
    key: [client, node]
    subjects: { node: node, client: about }
    sql: |
      SELECT f.client_host AS client, f.server AS node, MAX(f.tls_alert) AS alert, COUNT(f.tls_alert) AS connections,
        MIN(IIF(f.tls_alert IS NULL, NULL, f.first_frame)) AS first_frame,
        IIF(MAX(f.tls_refused_by) = 'client', 'client', 'server') AS who
      FROM flow AS f
      -- If a connection was opened before the capture began, the result of its TLS handshake is unknown.
      WHERE f.tls_alert IS NOT NULL OR f.handshake IS NOT 'missed'
      GROUP BY f.client_host, f.server
      HAVING COUNT(f.tls_alert) >= MIN(2, COUNT(*))
    message: >-
      TLS handshakes from {client} to {node:node} fail: {who} ({alert}). This affects {connections:plural(connection)},
      first in frame {first_frame}
    impact: >-
      The client cannot send commands. If the client is another node, replication{#cluster} and the cluster
      bus{/cluster} will also fail.
    evidence: [{ source: "{client} and {node:node}", text: "fatal TLS alert: connections from frame {first_frame} on" }]
    fix:
      - advice:
          - text: >-
              Repeat the handshake from {client}. Replace CA_FILE, CERT_FILE and KEY_FILE with the client's own files.
              Check the dates and issuers of both certificates, the protocol and the cipher.
            shell: openssl s_client -connect {node} -CAfile {CA_FILE} -cert {CERT_FILE} -key {KEY_FILE} < /dev/null
            where: local
            read_only: true
          - text: "If the client has no certificate, issue one. By default, tls-auth-clients requires a certificate."
            if: who = server
  plain_to_tls:
    title: A client connects to a TLS port without TLS
    severity: error
    basis: observation
    key: [client, node]
    subjects: { node: node, client: about }
    sql: |
      SELECT f.client_host AS client, f.server AS node, COUNT(*) AS connections, MIN(f.first_frame) AS first_frame,
        MIN(f.stream) AS stream
      FROM flow AS f
      WHERE f.kind = 'resp'
        AND (
          f.answered_tls = 1
          -- Newer servers close a plain-text connection to a TLS port without sending an alert.
          -- A TLS reply on another connection then shows that the port requires TLS.
          OR f.commands > 0 AND f.server_bytes = 0 AND f.closed_by = 'server' AND f.one_sided = 0 AND f.holes = 0
            AND EXISTS (SELECT 1 FROM flow AS t WHERE t.server = f.server AND t.kind = 'tls' AND t.server_bytes > 0)
        )
      GROUP BY f.client_host, f.server
    message: >-
      {client} sends plain text to {node:node}, which requires TLS ({connections:plural(connection)}, first in frame
      {first_frame})
    impact: "The client cannot run any commands."
    evidence:
      - source: "{client} to {node:node}"
        text: "a plain-text command got a TLS alert or no reply: frame {first_frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: Enable TLS in the client, for example with rediss:// instead of redis:// in its URL.
  tls_to_plain:
    title: "A node does not respond to a client's TLS handshake"
    severity: error
    basis: observation
    key: [client, node]
    subjects: { node: node, client: about }
    sql: |
      SELECT f.client_host AS client, f.server AS node, COUNT(*) AS connections, MIN(f.first_frame) AS first_frame,
        MIN(f.stream) AS stream
      FROM flow AS f
      WHERE f.kind = 'tls' AND f.handshake = 'answered' AND f.client_bytes > 0 AND f.server_bytes = 0
        AND f.one_sided = 0 AND f.holes = 0
      GROUP BY f.client_host, f.server
    message: >-
      {client} starts a TLS handshake with {node:node}, but gets no response ({connections:plural(connection)}, first in
      frame {first_frame})
    impact: "The client waits until it times out. The port probably expects plain text, and treats the handshake as an
      incomplete command."
    evidence:
      - { source: "{client} to {node:node}",
          text: "ClientHello without a response: frame {first_frame}, tcp.stream eq {stream}" }
    fix:
      - advice:
          - text: Point the client at the TLS port (tls-port). If the server has none, disable TLS in the client, for
              example with redis:// instead of rediss://.
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'accept-failed' AND r.text LIKE '%SSL%'
    message: "{count:plural(TLS handshake)} failed at {node:node} with the error \"{text}\""
    impact: "These clients cannot connect."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: "Check that the client has TLS enabled, trusts the server's CA and sends any required certificate.
              Ignore failures from health checks that only open the port."
  # With "tls-cluster no", Redis 6.2.6 lists plain-text ports in CLUSTER SLOTS and MOVED, even for TLS clients.
  # Redis 7.2 lists the TLS ports for TLS clients.
  plain_redirects:
    title: TLS clients are redirected to plain-text ports
    basis: observation
    for: cluster
    sql: |
      SELECT r.observer AS node, MIN(r.port) AS port
      FROM client_route AS r JOIN node AS n ON n.node = r.node AND n.plain_port = r.port
      WHERE r.result = 'tls_off'
      GROUP BY r.observer
    message: >-
      {node:node} redirects TLS clients to plain-text ports. Versions before 7.2 do this when tls-cluster is disabled
    impact: "Cluster clients work only without TLS."
    evidence: [{ source: "{node:node} CLUSTER SLOTS", text: "port {port}" }, { node: node, config: tls-cluster }]
    fix:
      - advice:
          - text: Before applications switch to TLS, the cluster needs 7.2 or later, or tls-cluster enabled on all
              nodes. Enabling tls-cluster takes the whole cluster down for a restart.
