title: TLS fails with one node, and works with others
severity: error
client_effect: connections_fail
applies: ">=6.0"
key: [node]
subjects: [node]
sql: |
  SELECT c.target AS node, c.purpose AS purpose, c.layer AS layer, c.result AS result, c.source AS source,
    c.text AS text,
    c.result AS how
  FROM broken_connection AS c
  WHERE c.origin = 'rcdoctor' AND c.purpose = 'client' AND c.layer = 'tls'
    -- That Sentinels don't speak TLS is a finding of its own.
    AND EXISTS (SELECT 1 FROM node AS n WHERE n.state = 'answered'
      AND NOT (n.role IS 'sentinel' AND c.result = 'tls_only'))
    AND NOT EXISTS (SELECT 1 FROM broken_connection AS w WHERE w.purpose = 'watch' AND w.target = c.target)
message: "no connection to {node:node}"
cause: "{how}"
impact: >-
  clients that verify certificates can't connect; with tls-cluster or tls-replication neither can the other nodes
words:
  how:
    tls_expired: its certificate has expired
    tls_untrusted: its certificate is from a CA that is not trusted here, or lacks its intermediate
    tls_wrong_name: its certificate is for another host
    tls_distrusts: it does not trust the certificate that the others accept
    tls_only: it speaks TLS only, unlike the others
    tls_off: it speaks plain text, and the others TLS
    tls: the TLS handshake fails
explain: |
  The same certificates and options work on the other nodes, so it is this node that differs: an expired certificate,
  one that was renewed by another CA, or an old tls-ca-cert-file that does not know the new CA. Open connections stay
  up, so the node drops out of the cluster link by link.
  By hand: openssl s_client -connect HOST:PORT -CAfile CA shows the certificate and what is wrong with it.
breaks: [connections]
explains: [network/bus-tls-refused]
evidence: [{ source: "{source}", text: "{text}" }]
falsepositives: ["No node accepts the connection: then it is the options of this scan (--cacert, --cert, --key)."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice: |
      Put the right files in place on that machine, both CAs in one file during a rotation, and have the server load
      them:
        redis-cli --tls -u rediss://{node} CONFIG SET tls-cert-file FILE tls-key-file FILE tls-ca-cert-file FILE
      (from its own machine, or by a restart, if it refuses all clients).
tests:
  - name: an expired certificate
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: tls, result: tls_expired, source: x, text: t }
      node: [{ node: "i:7000", state: answered }]
    expect: [{ node: "h:7000", how: tls_expired }]
  - name: servers that speak TLS only, and Sentinels that don't
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: tls, result: tls,
            text: "h:7000 speaks TLS only" }
        - { origin: "s:26379", target: "h:7000", purpose: watch, layer: data, result: silent }
      node: [{ node: "s:26379", state: answered }]
    expect: []
  - name: no node accepts the connection
    given:
      broken_connection: [{ origin: rcdoctor, target: "h:7000", purpose: client, layer: tls, result: tls_untrusted }]
      node: [{ node: "h:7000", state: tls }]
    expect: []
