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
  - name: a master with both ports lists one replica by its plain-text port, and another has an expired certificate
    given:
      broken_connection:
        - { origin: rcdoctor, target: a, purpose: client, layer: tls, result: tls_off }
        - { origin: rcdoctor, target: b, purpose: client, layer: tls, result: tls_expired }
      node: [{ node: m, state: answered, cluster_enabled: 0, plain_port: 1, tls_port: 2 }]
    expect: [{ node: a, case: other_port, port: 1, option: without }, { node: b, case: null }]
  - name: a cluster node with both ports lists the right kind, and an older one has only one port
    given:
      broken_connection: [{ origin: rcdoctor, target: a, purpose: client, layer: tls, result: tls_off }]
      node:
        - { node: m, state: answered, cluster_enabled: 1, version_num: 70200, plain_port: 1, tls_port: 2 }
        - { node: n, state: answered, cluster_enabled: 1, version_num: 60206, tls_port: 2 }
    expect: [{ node: a, case: null }]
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
  - name: on the cluster bus, TCP connections open, but one node does not know the new CA
    given:
      broken_connection:
        - { origin: "h:1", target: "h:2", purpose: bus, layer: data, result: silent, holds: packets }
        - { origin: "h:3", target: "h:1", purpose: bus, layer: data, result: silent, holds: packets }
        - { origin: "h:4", target: "h:1", purpose: bus, layer: data, result: silent, holds: packets }
        - { origin: "h:1", target: "h:5", purpose: replication, holds: packets }
      node: [{ node: "h:1", host: h, port: 1 }, { node: "h:2", port: 2 }, { node: "h:4", port: 4 }]
      member: [{ node: "h:1", observers: 3 }, { node: "h:2", observers: 3 }, { node: "h:4", observers: 1 }]
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:3", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:4", name: tls-cluster, value: "no", origin: live }
        - { node: "h:4", name: tls-cluster, value: "yes", origin: /redis.conf }
        - { node: "h:4", name: appendonly, value: "yes", origin: live }
        - { node: "h:5", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:1", name: tls-cert-file, value: /old.crt, origin: /redis.conf }
        - { node: "h:0", name: tls-cert-file, value: /other.crt, origin: live }
        - { node: "h:1", name: tls-cert-file, value: /s.crt, origin: live }
      log_event:
        - { node: "h:2", kind: accept-failed, age_seconds: 9000, text: "certificate verify failed (addr=h:5" }
        - { node: "h:2", kind: accept-failed, age_seconds: 5, text: "wrong version number (addr=h:5" }
        - { node: "h:2", kind: accept-failed, age_seconds: 5, text: "certificate verify failed (addr=g:5" }
    expect: [{ case: bus, node: "h:1", peers: 2, bus_port: 10001, cert_file: /s.crt, text: null }]
  - name: a firewall drops or rejects the bus connections of a cluster whose certificates are valid
    given:
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: bus, layer: packets, result: timed_out }
        - { origin: "h:1", target: "h:2", purpose: bus, layer: data, result: silent }
      node: [{ node: "h:1", port: 1, state: answered }]
      member: [{ node: "h:1", observers: 1 }]
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "yes", origin: live }
      probe: [{ kind: bus-port, node: "h:1", result: open }]
    expect: []
  - name: a peer logs that it rejects the certificate of a node that has lost its bus links
    given:
      broken_connection: [{ origin: "g:2", target: "h:1", purpose: bus, layer: data, result: silent }]
      node: [{ node: "h:1", host: h, port: 1 }]
      member: [{ node: "h:1", observers: 1 }]
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "g:2", name: tls-cluster, value: "yes", origin: live }
      log_event: [{ node: "g:2", kind: accept-failed, age_seconds: 5, text: "certificate verify failed (addr=h:36595" }]
    expect: [{ case: bus, node: "h:1" }]
  - name: a server at maxclients closes the connection during the handshake
    given:
      broken_connection: [{ origin: rcdoctor, target: "h:7000", purpose: client, layer: tls, result: tls }]
      node: [{ node: "i:7000", state: answered }]
    expect: [{ node: "h:7000", case: unexplained }]
