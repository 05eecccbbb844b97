tests:
  - name: one node speaks TLS only, a Sentinel misses another that is down, and a replica fails its handshake
    given:
      node: [{ node: "h:9", state: answered }]
      broken_connection:
        - { origin: rcdoctor, target: "h:1", purpose: client, layer: tls, result: tls_only }
        - { origin: rcdoctor, target: "h:2", purpose: client, layer: port, result: refused }
        - { origin: rcdoctor, target: "h:3", purpose: client, layer: login, result: wrong_password }
        - { origin: "s:26379", target: "h:2", purpose: watch, layer: data, result: silent }
        - { origin: "h:9", target: "h:1", purpose: replication, layer: tls, result: tls }
    expect: [{ node: "h:1", how: tls_only }]
  - name: only a Sentinel accepts the connection, and does not say what it watches
    given:
      broken_connection: [{ origin: rcdoctor, target: "h:7000", purpose: client, layer: tls, result: tls_only }]
      node: [{ node: "s:26379", state: answered, role: sentinel }]
    expect: []
  - name: Sentinels speak TLS, and the certificate of their master has expired
    given:
      broken_connection: [{ origin: rcdoctor, target: "h:7000", purpose: client, layer: tls, result: tls_expired }]
      node: [{ node: "s:26379", state: answered, role: sentinel }]
    expect: [{ how: tls_expired }]
