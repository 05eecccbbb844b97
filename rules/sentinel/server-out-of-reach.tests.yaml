tests:
  - name: a Sentinel that rejects only PING is reachable
    given:
      node: [{ node: "s:2", state: answered, role: sentinel }]
      broken_connection: [{ origin: "s:1", target: "s:2", purpose: watch, layer: data, result: silent }]
      authentication:
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running,
            name: main, user: peer, result: no_permission, missing: +ping }
    expect: []
  - name: a firewall before the Sentinel's host
    given:
      node: [{ node: "h:1", host: h, port: 1, state: answered }]
      broken_connection:
        - { origin: "s:26379", target: "h:1", purpose: watch, layer: data, result: silent, since_seconds: 40 }
      sentinel_master: [{ node: "s:26379", name: main, master: "h:1" }]
    expect: [{ server: "h:1", sentinels: 1, node: "s:26379", master: "h:1", how: silent, blocked: "s:26379" }]
  - name: the servers were switched to TLS
    given:
      node: [{ node: "h:1", host: h, port: 1, state: tls }]
      broken_connection:
        - { origin: "s:26379", target: "h:1", purpose: watch, layer: data, result: silent, since_seconds: 40 }
      sentinel_master: [{ node: "s:26379", name: main, master: "h:1" }]
    expect: [{ server: "h:1", how: tls, encrypted: "h:1", blocked: null }]
  - name: it is down
    given:
      node: [{ node: "h:1", host: h, port: 1, state: refused }]
      broken_connection: [{ origin: "s:26379", target: "h:1", purpose: watch, layer: packets, result: refused }]
    expect: []
  - name: the password is missing
    given:
      node: [{ node: "h:1", host: h, port: 1, state: answered }]
      broken_connection: [{ origin: "s:26379", target: "h:1", purpose: watch, layer: login, result: no_password }]
    expect: []
  - name: a replica without its master is another matter
    given:
      node: [{ node: "h:1", host: h, port: 1, state: answered }]
      broken_connection: [{ origin: "h:2", target: "h:1", purpose: replication, layer: data, result: down }]
    expect: []
  - name: a port that takes TLS only may be the reason for the silence
    given:
      broken_connection:
        - { origin: s, target: a, purpose: watch, layer: data, result: silent }
        - { origin: s, target: b, purpose: watch, layer: data, result: silent }
        - { origin: s, target: c, purpose: watch, layer: protocol, result: refused_step }
      node: [{ node: a, port: 1, state: answered }, { node: b, port: 2, state: answered },
        { node: c, port: 3, state: answered }]
      config:
        - { node: a, name: tls-port, value: "1", origin: live }
        - { node: b, name: tls-port, value: "1", origin: live }
        - { node: b, name: tls-port, value: "2", origin: /f }
        - { node: b, name: port, value: "2", origin: live }
        - { node: c, name: tls-port, value: "3", origin: live }
        - { node: d, name: tls-port, value: "2", origin: live }
    expect: [{ server: a, how: tls_port }, { server: b, how: silent }, { server: c, how: errors }]
