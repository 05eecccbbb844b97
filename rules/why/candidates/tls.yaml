# This file lists the causes that involve TLS between the application and the nodes.

client-certificate:
  title: The server requires a trusted client certificate, but the application does not present one
  visible: now
  suggested_by:
    - clients/setup-mismatch name=tls-auth-clients
    - network/client-route-fails what=tls_distrusts|no_client_certificate
  check:
    - text: Give the application a certificate and key from the CA in tls-ca-cert-file.
  fix:
    - text: Give the application a certificate and key from the CA in tls-ca-cert-file, or set tls-auth-clients no and
        rely on passwords.
  options: [tls]

# Valkey 9.1.0 does not notice a CA that is appended to tls-ca-cert-file, despite tls-auto-reload-interval.
ca-not-loaded:
  title: The server has not loaded a CA that was added to tls-ca-cert-file
  visible: now
  suggested_by: [clients/setup-mismatch name=tls-auto-reload-interval]
  check:
    - text: Reload the CA file on each node by setting tls-ca-cert-file to its current value. The automatic reload in
        Valkey 9.1.0 does not detect a CA that was appended to the file.
      run: CONFIG SET tls-ca-cert-file {CA_FILE}

plain-to-tls:
  title: The application connects to a TLS port without TLS
  visible: now
  suggested_by: [auth/clients-fail-tls, clients/setup-mismatch what=tls_port]
  check:
    - text: Check whether TLS is on in the application, for all nodes and not only for the seed.
  options: [tls]

tls-to-plain:
  title: The application uses TLS on a plaintext port
  confirmed_by: [clients/setup-mismatch what=plain_port]
  suggested_by: [network/client-route-fails what=tls_off]
  check:
    - text: >-
        If the application uses TLS or a rediss:// URI, disable TLS or connect to the tls-port. A plaintext port never
        responds to the handshake.
  fix:
    - text: Disable TLS in the application (redis:// instead of rediss://), or connect to the server's tls-port.
  options: [tls]

certificate-name:
  title: A certificate is not valid for the host that the client connects to
  visible: now
  confirmed_by: [auth/certificate-lacks-name, clients/setup-mismatch what=certificate]
  check:
    - text: Check that each node's certificate is valid for both the seed's host and the node's own host in the slot
        map.
  fix:
    - text: Issue certificates that include the host that clients connect to, or connect with a name that they already
        include.
    - text: To make the nodes announce a name from their certificates, set cluster-announce-hostname on each node. Then
        set cluster-preferred-endpoint-type to hostname (7.0+).
      if: in cluster
  options: [tls]

certificate-expired:
  title: A certificate has expired
  visible: now
  confirmed_by: [network/client-route-fails what=tls_expired, auth/tls-certificate-expiring how=expired]
  suggested_by: [auth/tls-certificate-expiring]
  check:
    - text: Check the validity period of the certificate.
      shell: openssl s_client -connect {node} </dev/null | openssl x509 -noout -dates
      where: local
      read_only: true
  fix:
    - text: Renew the certificate, set CERT_FILE to the new file, and load it without a restart. Add --insecure to this
        command if the server's current certificate has already expired.
      set: tls-cert-file {CERT_FILE}

certificate-untrusted:
  title: The application does not trust the server's CA
  suggested_by: [auth/tls-refused, network/client-route-fails what=tls_untrusted]
  check:
    - text: Give the application the CA certificate. The server must send its intermediate certificates, too.
  options: [tls]

server-without-tls:
  title: A replica, Sentinel or node connects without TLS (tls-replication, tls-cluster)
  confirmed_by: [auth/tls-mismatch]
  suggested_by: [sentinel/server-out-of-reach]
  check:
    - text: Check that replicas and Sentinels have tls-replication yes. Cluster nodes also need tls-cluster yes.
