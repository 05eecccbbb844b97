title: TLS connections fail on one node but work on others
severity: error
basis: observation
client_effect: connections_fail
blocks: [promotion]
applies: ">=6.0"
key: [node]
subjects: [node]
sql: |
  SELECT c.target AS node, c.purpose AS purpose, c.layer AS layer, c.result AS result, c.source AS source,
    c.text AS text,
    c.result AS how, b.host AS host,
    CASE WHEN b.node IS NOT NULL THEN 'other_port' WHEN c.result = 'tls' THEN 'unexplained' END AS "case",
    IIF(c.result = 'tls_off', b.plain_port, b.tls_port) AS port,
    IIF(c.result = 'tls_off', 'without', 'with') AS option
  FROM broken_connection AS c
  -- A server can have both a TLS port and a plain-text port. Before 7.2 or outside a cluster, only one of the ports is
  -- announced, so rcdoctor may have connected to the wrong port.
  LEFT JOIN (
    SELECT * FROM node WHERE plain_port + tls_port IS NOT NULL AND (cluster_enabled = 0 OR version_num < 70200) LIMIT 1
  ) AS b ON c.result IN ('tls_off', 'tls_only')
  WHERE c.origin = 'rcdoctor' AND c.purpose = 'client' AND c.layer = 'tls'
    -- If no node responds, the fault may be in rcdoctor's own TLS options.
    AND EXISTS (SELECT 1 FROM node AS n WHERE n.state = 'answered'
      -- Another rule reports plain-text Sentinels that monitor a TLS-only server.
      AND NOT (n.role IS 'sentinel' AND c.result = 'tls_only'))
    AND NOT EXISTS (SELECT 1 FROM broken_connection AS w WHERE w.purpose = 'watch' AND w.target = c.target)
message: "rcdoctor cannot connect to {node:node}"
cause: "{how}"
impact: >-
  Clients that verify certificates cannot connect. With tls-cluster or tls-replication, other nodes cannot connect
  either.
words:
  how:
    tls_expired: the node's certificate has expired
    tls_untrusted: the node's certificate is from an untrusted CA, or an intermediate certificate is missing
    tls_wrong_name: the node's certificate is for another host
    tls_distrusts: the node rejects the client certificate that the other nodes accept
    tls_only: the node requires TLS, unlike the other nodes
    tls_off: the node does not use TLS, unlike the other nodes
  option: { with: with --tls, without: without --tls }
explain: |
  The same certificates and options work on the other nodes, so the problem is specific to this node. Possible causes
  are an expired certificate, a certificate renewed by another CA, or an old tls-ca-cert-file that lacks the new CA.
  Open connections stay up, so the node loses its cluster links gradually.
  To check manually: openssl s_client -connect HOST:PORT -CAfile CA shows the certificate and what is wrong with it.
breaks: [connections]
evidence: [{ source: "{source}", text: "{text}" }]
falsepositives: ["If no node accepts the connection, check the options of the scan (--cacert, --cert, --key)."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice:
      - text: "Enable or disable TLS on this node to match the other nodes (port and tls-port in the config file)."
        if: how = tls_only tls_off
      - text: Inspect the handshake, and replace the certificate, key or CA file that is wrong. During a CA rotation,
          the CA file needs both CAs.
        if: not how = tls_only tls_off
        shell: openssl s_client -connect {node} -showcerts < /dev/null
        where: local
        read_only: true
      - text: Run CONFIG SET tls-cert-file with the current path, which reloads all TLS files. redis-cli --insecure can
          connect despite an invalid server certificate, so a restart is rarely needed.
        if: not how = tls_only tls_off
cases:
  other_port:
    blocks: []
    title: A server's port does not match the TLS mode that rcdoctor uses
    severity: warning
    client_effect: none
    message: "{node:node} was not examined, because rcdoctor can connect to that port only {option}"
    impact: "The scan is incomplete. The server may be healthy."
    fix:
      - advice:
          - text: Scan port {port} of {host} instead, {option}. The servers connect to each other in the same way.
  unexplained:
    cause: "the TLS handshake fails without a certificate error"
    impact: "New connections to this node fail."
    fix:
      - advice:
          - text: >-
              Check whether the server has reached maxclients. A full server closes new TLS connections without an error
              message (Redis 7.2.11). Count the connections on its host, and close those that are not needed.
            shell: ss -Htn state established sport = :{node.port} | wc -l
            read_only: true
          - text: Otherwise, look for the reason in the server's log, and compare tls-protocols and tls-ciphers with the
              other nodes.
            server: log
  bus:
    title: TLS connections to the cluster bus port of a node fail
    basis: inferred_cause
    rests_on: cluster bus connections that open but get no reply
    client_effect: none
    for: cluster
    key: [node, bus_port]
    confirm: 2s
    sql: |
      WITH link AS (
        SELECT c.origin AS origin, c.target AS target, c.holds = 'packets' AS opens FROM broken_connection AS c
        WHERE c.purpose = 'bus' AND c.origin <> 'rcdoctor' AND c.layer <> 'packets'
      ),
      lost AS (
        SELECT l.origin AS node, l.target AS peer, l.opens AS opens FROM link AS l
        UNION SELECT l.target, l.origin, l.opens FROM link AS l
      ),
      secured AS (
        SELECT c.node AS node FROM config AS c WHERE c.name = 'tls-cluster' AND c.origin = 'live' AND c.value = 'yes'
      )
      SELECT l.node AS node, COUNT(DISTINCT l.peer) AS peers, COALESCE(n.bus_port, n.port + 10000) AS bus_port,
        e.file AS log, e.text AS text, (SELECT f.value FROM config AS f
          WHERE f.name = 'tls-cert-file' AND f.node = l.node AND f.origin = 'live') AS cert_file
      FROM lost AS l
      JOIN node AS n ON n.node = l.node
      JOIN member AS m ON m.node = l.node
      LEFT JOIN log_event AS e ON e.kind = 'accept-failed' AND e.age_seconds < 60 AND e.text LIKE '%certificate%'
        AND INSTR(e.text, '(addr=' || n.host || ':')
      -- A link to a peer with "tls-cluster no" fails with any certificate (see auth/tls-mismatch).
      WHERE l.node IN secured AND l.peer IN secured
      GROUP BY l.node
      -- A firewall that rejects connections looks like a failed handshake, so require a sign of the latter.
      HAVING peers * 2 > m.observers AND (MAX(l.opens) OR e.text IS NOT NULL)
    message: "{node:node} can't communicate with {peers:plural(other node)} on the cluster bus, probably because
      the TLS handshake fails"
    impact: "The node and its peers consider each other down. An affected master is failed over, and an affected replica
      can't be promoted."
    evidence:
      - { node: node, config: tls-cluster }
      - { source: "{log}", text: "{text}" }
    symptom_of: [network]
    explains: [auth/clients-fail-tls]
    fix:
      - advice:
          - text: Replace PEER_CA with the CA file of the other nodes, and verify this node's certificate against that
              CA. The certificate must allow client authentication. Also check that this node trusts the other nodes'
              certificates.
            shell: openssl verify -purpose sslclient -CAfile {PEER_CA} -untrusted {CERT_FILE} {CERT_FILE}
            read_only: true
          - text: Overwrite the incorrect TLS files with correct ones. Then set tls-cert-file to its current value,
              which makes the server reload all TLS files.
            run: CONFIG SET tls-cert-file {CERT_FILE}
