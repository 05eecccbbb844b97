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
