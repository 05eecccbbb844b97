# This file lists the causes that involve TLS between the application and the nodes.

client-certificate:
  title:
    en: The server requires a trusted client certificate, but the application does not present one
    zh: 服务器要求客户端证书，而应用没有它信任的证书
  suggested_by:
    - sql: |
        SELECT node, value
        FROM config
        WHERE name = 'tls-auth-clients' AND shadowed IS NULL AND value = 'yes' AND node IN (SELECT r.node FROM
          client_route AS r WHERE r.addresses IS NOT NULL) LIMIT 1
      source: "{node} CONFIG GET"
      text: "tls-auth-clients {value}"
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail
        FROM node
        WHERE state = 'tls' AND (tls_failure = 'tls_distrusts' OR obstacle = 'no_client_certificate')
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - &no_tls
      sql: |
        SELECT MIN(r.node) AS node
        FROM client_route AS r
        LEFT JOIN node AS n ON n.node = r.node
        WHERE r.source = 'seed' AND (:address IS NULL OR :node IS NOT NULL)
        HAVING MIN(COALESCE(r.result IN ('ok', 'no_password', 'wrong_password', 'max_clients') AND r.addresses IS NULL
          AND (n.tls_port IS NULL OR :address = r.node), 0))
      source: "connect to {node}"
      text: the server responds without TLS
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'tls-auth-clients' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = 'no', 0))
      source: CONFIG GET
      text: "tls-auth-clients no on {nodes:plural(node)}"
  check:
    - text: Give the application a certificate and key from the CA in tls-ca-cert-file.
      zh: 为应用配置由 tls-ca-cert-file 中的 CA 签发的证书和私钥。
  fix:
    - text: Give the application a certificate and key from the CA in tls-ca-cert-file, or set tls-auth-clients no and
        rely on passwords.
      zh: 为应用配置由 tls-ca-cert-file 中的 CA 签发的证书和私钥，或设置 tls-auth-clients no 并只依靠密码。
  options: [tls]

# Valkey 9.1.0 does not notice a CA that is appended to tls-ca-cert-file, despite tls-auto-reload-interval.
ca-not-loaded:
  title:
    en: The server has not loaded a CA that was added to tls-ca-cert-file
    zh: 服务器没有加载新加入 tls-ca-cert-file 的 CA
  suggested_by:
    - sql: |
        SELECT r.node AS node, r.value AS seconds, f.value AS ca_file
        FROM config AS r
        JOIN config AS f ON f.name = 'tls-ca-cert-file' AND f.node = r.node AND f.origin = 'live' AND f.value <> ''
        WHERE r.name = 'tls-auto-reload-interval' AND r.origin = 'live' AND r.value <> '0'
      source: "{node} CONFIG GET"
      text: "tls-auto-reload-interval {seconds}"
  ruled_out_by:
    - *no_tls
  check:
    - text: Reload the CA file on each node by setting tls-ca-cert-file to its current value. The automatic reload in
        Valkey 9.1.0 does not detect a CA that was appended to the file.
      zh: 在每个节点上重新设置 CA 文件的路径，以重新加载该文件。Valkey 9.1.0 的自动重载不会发现追加到文件中的 CA。
      run: CONFIG SET tls-ca-cert-file {CA_FILE}

plain-to-tls:
  title:
    en: The application connects to a TLS port without TLS
    zh: 端口使用 TLS，而应用没有
  suggested_by:
    - auth/clients-fail-tls
    - sql: |
        SELECT node FROM client_route WHERE source = 'seed' AND (addresses IS NOT NULL OR result = 'tls_only')
      source: "connect to {node}"
      text: the port accepts only TLS connections
  ruled_out_by:
    - *no_tls
  check:
    - text: Check whether TLS is on in the application, for all nodes and not only for the seed.
      zh: 确认应用启用了 TLS，并且对所有节点生效，而不只是种子节点。
  options: [tls]

tls-to-plain:
  title:
    en: The application uses TLS on a plaintext port
    zh: 应用使用 TLS，而端口没有
  confirmed_by:
    - sql: |
        SELECT node
        FROM client_route
        WHERE source = 'seed' AND :symptom = 'tls-handshake' AND result IN ('ok', 'tls_off', 'no_password')
          AND addresses IS NULL
          AND (:address = node OR node NOT IN (SELECT n.node FROM node AS n WHERE n.tls_port IS NOT NULL))
      source: "connect to {node}"
      text: the server responds without TLS
  suggested_by:
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.result = 'tls_off'
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - sql: |
        SELECT MIN(node) AS node, CAST(MAX(ms) AS INTEGER) AS ms
        FROM client_route
        WHERE source = 'seed' AND (:address IS NULL OR :node IS NOT NULL)
          AND (:address = node OR node NOT IN (SELECT n.node FROM node AS n WHERE n.plain_port IS NOT NULL))
        HAVING MIN(COALESCE(addresses IS NOT NULL OR result = 'tls_only', 0))
      source: "connect to {node}"
      text: the port accepts TLS connections
  check:
    - text: >-
        If the application uses TLS or a rediss:// URI, disable TLS or connect to the tls-port. A plaintext port never
        responds to the handshake.
      zh: 如果应用启用了 TLS 或使用 rediss:// URI，请关闭它或改用 tls-port：明文端口不会应答握手。
  fix:
    - text: Disable TLS in the application (redis:// instead of rediss://), or connect to the server's tls-port.
      zh: 在应用中关闭 TLS（用 redis:// 代替 rediss://），或改用服务器的 tls-port。
  options: [tls]

certificate-name:
  title:
    en: A certificate is not valid for the host that the client connects to
    zh: 证书中没有客户端所连接的主机
  confirmed_by:
    - auth/certificate-lacks-name
    - sql: |
        SELECT node, endpoint, addresses
        FROM client_route
        WHERE certificate_fits = 0 AND :symptom = 'certificate-name'
      source: "certificate of {node}"
      text: valid for {addresses}, but not for {endpoint}
  suggested_by:
    - sql: |
        SELECT node, endpoint, addresses FROM client_route WHERE certificate_fits = 0
      source: "certificate of {node}"
      text: valid for {addresses}, but not for {endpoint}
  ruled_out_by:
    - *no_tls
    - sql: |
        SELECT COUNT(DISTINCT node) AS nodes
        FROM client_route
        WHERE :host IS NULL OR :host IN (SELECT r.endpoint FROM client_route AS r)
        HAVING MIN(COALESCE(certificate_fits, 0))
      source: certificates
      text: valid for the addresses that clients use, on {nodes:plural(node)}
  check:
    - text: Check that each node's certificate is valid for both the seed's host and the node's own host in the slot
        map.
      zh: 确认每张证书都包含该节点在槽映射表中通告的主机，以及种子节点的主机。
  fix:
    - text: Issue certificates that include {endpoint}, or connect with a name that they already include.
      zh: 签发包含 {endpoint} 的证书，或改用证书中已有的名字连接。
      if: endpoint
    - text: Issue certificates that include the host that clients connect to, or connect with a name that they already
        include.
      zh: 签发包含客户端所连主机的证书，或改用证书中已有的名字连接。
      if: not endpoint
    - text: To make the nodes announce a name from their certificates, set cluster-announce-hostname on each node. Then
        set cluster-preferred-endpoint-type to hostname (7.0+).
      zh: "要通告这样的名字，请在每个节点上设置 cluster-announce-hostname，\
        再把 cluster-preferred-endpoint-type 设为 hostname（7.0+）。"
      if: in cluster
  options: [tls]

certificate-expired:
  title:
    en: A certificate has expired
    zh: 证书已过期
  confirmed_by:
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail
        FROM node
        WHERE state = 'tls' AND tls_failure = 'tls_expired'
      source: "connect to {node}"
      text: "{detail}"
    - sql: |
        SELECT node, valid_until FROM certificate WHERE days_left < 0
      source: "certificate of {node}"
      text: "valid until {valid_until}"
  suggested_by: [auth/tls-certificate-expiring]
  ruled_out_by:
    - *no_tls
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN certificate AS c ON c.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(c.days_left >= 0, 0))
          AND NOT EXISTS (SELECT 1 FROM info AS i
            JOIN info AS s ON s.node = i.node AND s.field = REPLACE(i.field, 'expires_in_seconds', 'serial')
            WHERE i.field GLOB 'tls_*_expires_in_seconds' AND i.value = '0' AND s.value <> 'none')
      source: certificates
      text: "not expired on {nodes:plural(node)}"
  check:
    - text: Check the validity period of the certificate.
      zh: 查看证书的有效期。
      shell: openssl s_client -connect {node} </dev/null | openssl x509 -noout -dates
      where: local
      read_only: true
  fix:
    - text: Renew the certificate, set CERT_FILE to the new file, and load it without a restart. Add --insecure to this
        command if the server's current certificate has already expired.
      zh: 更新证书，并加载新的证书文件（CERT_FILE），无需重启。过期证书仍在使用时，客户端需要加 --insecure 才能连接。
      set: tls-cert-file {CERT_FILE}

certificate-untrusted:
  title:
    en: The application does not trust the server's CA
    zh: 应用不信任服务器的 CA
  suggested_by:
    - auth/tls-refused
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail
        FROM node
        WHERE state = 'tls' AND tls_failure = 'tls_untrusted'
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - *no_tls
  check:
    - text: Give the application the CA certificate. The server must send its intermediate certificates, too.
      zh: 为应用配置 CA 证书。服务器还必须发送中间证书。
  options: [tls]

server-without-tls:
  title:
    en: A replica, Sentinel or node connects without TLS (tls-replication, tls-cluster)
    zh: 从节点、Sentinel 或其他节点没有使用 TLS 连接（tls-replication、tls-cluster）
  confirmed_by: [auth/tls-mismatch]
  suggested_by: [sentinel/server-out-of-reach]
  check:
    - text: Check that replicas and Sentinels have tls-replication yes. Cluster nodes also need tls-cluster yes.
      zh: 从节点和 Sentinel 需要 tls-replication yes，集群节点还需要 tls-cluster yes。
