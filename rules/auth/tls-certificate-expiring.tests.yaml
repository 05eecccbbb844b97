tests:
  - name: certificates in INFO tls, where the handshake has shown only the server certificate of one node
    given:
      certificate: [{ node: "h:1", days_left: 1 }]
      config:
        - { node: "h:1", name: tls-cert-file, value: /s.crt, origin: live }
        - { node: "h:1", name: tls-ca-cert-file, value: /ca.crt, origin: live }
        - { node: "h:1", name: tls-client-cert-file, value: /c.crt, origin: live }
        - { node: "h:2", name: tls-cert-file, value: /s.crt, origin: live }
      info:
        - { node: "h:1", field: tls_server_cert_serial, value: A1 }
        - { node: "h:1", field: tls_server_cert_expires_in_seconds, value: "90000" }
        - { node: "h:1", field: tls_ca_cert_serial, value: A2 }
        - { node: "h:1", field: tls_ca_cert_expires_in_seconds, value: "2591999" }
        - { node: "h:1", field: tls_client_cert_serial, value: A3 }
        - { node: "h:1", field: tls_client_cert_expires_in_seconds, value: "0" }
        - { node: "h:2", field: tls_server_cert_serial, value: A1 }
        - { node: "h:2", field: tls_server_cert_expires_in_seconds, value: "90000" }
    expect:
      - { node: "h:1", days_left: 1 }
      - { case: loaded, node: "h:1", cert_file: /ca.crt, how: expiring }
      - { case: loaded, node: "h:1", cert_file: /c.crt, how: expired }
      - { case: loaded, node: "h:2", cert_file: /s.crt }
  - name: certificates in INFO tls that are valid for a month, not loaded, or not from a file
    given:
      config:
        - { node: "h:1", name: tls-cert-file, value: /s.crt, origin: live }
        - { node: "h:1", name: tls-ca-cert-file, value: "", origin: live }
        - { node: "h:1", name: tls-ca-cert-file, value: /ca.crt, origin: /valkey.conf }
        - { node: "h:2", name: tls-cert-file, value: /s.crt, origin: live }
      info:
        - { node: "h:1", field: tls_server_cert_serial, value: A1 }
        - { node: "h:1", field: tls_server_cert_expires_in_seconds, value: "2592000" }
        - { node: "h:1", field: tls_ca_cert_serial, value: A2 }
        - { node: "h:1", field: tls_ca_cert_expires_in_seconds, value: "0" }
        - { node: "h:2", field: tls_server_cert_serial, value: none }
        - { node: "h:2", field: tls_server_cert_expires_in_seconds, value: "0" }
    expect: []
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
