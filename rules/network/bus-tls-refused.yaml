title: TLS connections to the cluster bus port of a node fail
severity: critical
blocks: [promotion]
applies: ">=6.0"
for: cluster
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH lost AS (
    SELECT c.origin AS node, c.target AS peer FROM broken_connection AS c WHERE c.purpose = 'bus'
    UNION
    SELECT c.target, c.origin FROM broken_connection AS c WHERE c.purpose = 'bus' AND c.origin <> 'rcdoctor'
  )
  SELECT l.node AS node, COUNT(*) AS peers, m.observers AS observers,
    COALESCE(n.bus_port, n.port + 10000) AS bus_port, 'tls' AS layer,
    'bus' AS purpose, e.file AS log, e.text AS text,
    (SELECT f.value FROM config AS f
      WHERE f.name = 'tls-cert-file' AND f.node = l.node AND f.origin = 'live') AS cert_file
  FROM lost AS l
  JOIN node AS n ON n.node = l.node AND n.state = 'answered'
  JOIN member AS m ON m.node = l.node
  JOIN config AS c ON c.name = 'tls-cluster' AND c.node = l.node AND c.origin = 'live' AND c.value = 'yes'
  JOIN probe AS p ON p.kind = 'bus-port' AND p.node = l.node AND p.result = 'open'
  LEFT JOIN log_event AS e ON e.node = l.node AND e.kind = 'accept-failed' AND e.age_seconds < 600
  -- Skip peers with "tls-cluster no", because their links fail with any certificate (see auth/tls-mismatch).
  WHERE l.peer NOT IN (SELECT t.node FROM config AS t
    WHERE t.name = 'tls-cluster' AND t.origin = 'live' AND t.value = 'no')
  GROUP BY l.node
  HAVING COUNT(*) * 2 > m.observers
message: "{node:node} can't communicate with {peers:plural(other node)} on the cluster bus"
cause: "bus port {bus_port} is open, but TLS connections fail"
impact: "The node and its peers consider each other down. An affected master is failed over, and an affected replica
  can't be promoted."
explain: |
  With tls-cluster every cluster bus connection uses mutual TLS. Here the port accepts connections but pings get no
  reply, and only this node is affected. Either one side does not trust the CA of the other, or the node's certificate
  has expired. This often happens when one host is missed during certificate renewal.
  To check manually: at log level verbose both sides log "certificate verify failed" repeatedly.
breaks: [connections]
explains: [auth/clients-fail-tls]
evidence:
  - { source: "probe of port {bus_port} from here", text: "open" }
  - { node: node, config: tls-cluster }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "A firewall between the nodes that lets rcdoctor through: try the port from the host of another node."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice:
      - text: Set PEER_CA to the CA file of the other nodes, and verify this node's certificate against that CA. The
          certificate must allow client authentication. Also check that this node trusts the other nodes'
          certificates.
        shell: openssl verify -purpose sslclient -CAfile {PEER_CA} -untrusted {CERT_FILE} {CERT_FILE}
        read_only: true
      - text: Overwrite the incorrect TLS files with correct ones. Then set tls-cert-file to its current value, which
          makes the server reload all TLS files.
        run: CONFIG SET tls-cert-file {CERT_FILE}
