tests:
  - name: one node speaks TLS only, a Sentinel misses another that is down, and a replica fails its handshake
    given:
      node: [{ node: "h:9", state: answered }]
      broken_contact:
        - { origin: rcdoctor, target: "h:1", purpose: client, rung: tls, result: tls_only }
        - { origin: rcdoctor, target: "h:2", purpose: client, rung: port, result: refused }
        - { origin: rcdoctor, target: "h:3", purpose: client, rung: login, result: wrong_password }
        - { origin: "s:26379", target: "h:2", purpose: watch, rung: data, result: silent }
        - { origin: "h:9", target: "h:1", purpose: replication, rung: tls, result: tls }
    expect: [{ node: "h:1", how: tls_only }]
