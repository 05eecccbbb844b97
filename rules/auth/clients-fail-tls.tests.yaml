tests:
  - name: a certificate without its address
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", kind: accept-failed, recent_count: 21, age_seconds: 1,
            text: "Error accepting a client connection: alert bad certificate" }
    expect: [{ node: "h:1" }]
  - name: somebody tried twice
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", kind: accept-failed, recent_count: 2, age_seconds: 1,
            text: "Error accepting a client connection: alert bad certificate" }
    expect: []
  - name: an expired certificate
    given:
      flow:
        - { client_host: c, server: "h:1", tls_alert: certificate expired, tls_refused_by: client, first_frame: 1 }
        - { client_host: c, server: "h:1", tls_alert: certificate expired, tls_refused_by: client, first_frame: 1 }
    expect: [{ case: alert, node: "h:1", who: client }]
  - name: one failure beside a working connection
    given:
      flow:
        - { client_host: c, server: "h:1", tls_alert: certificate expired, tls_refused_by: client }
        - { client_host: c, server: "h:1" }
    expect: []
  - name: redis-cli without --tls
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 1, first_frame: 4 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 1, first_frame: 2 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 2, first_frame: 2, case: plain_to_tls }]
  - name: closed silently, where others speak TLS
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", commands: 1, server_bytes: 0, closed_by: server,
            one_sided: 0, holes: 0, answered_tls: 0, first_frame: 2 }
        - { kind: tls, client_host: 10.0.0.8, server: "10.0.0.1:7001", server_bytes: 2000, answered_tls: 0,
            first_frame: 2 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 1, case: plain_to_tls }]
  - name: answered, closed by the client, one direction, a hole, nobody speaks TLS, no command
    given:
      flow:
        - { kind: resp, server: "h:1", commands: 1, server_bytes: 9, closed_by: server, one_sided: 0, holes: 0 }
        - { kind: resp, server: "h:1", commands: 1, server_bytes: 0, closed_by: client, one_sided: 0, holes: 0 }
        - { kind: resp, server: "h:1", commands: 1, server_bytes: 0, closed_by: server, one_sided: 1, holes: 0 }
        - { kind: resp, server: "h:1", commands: 1, server_bytes: 0, closed_by: server, one_sided: 0, holes: 1 }
        - { kind: resp, server: "h:1", commands: 0, server_bytes: 0, closed_by: server, one_sided: 0, holes: 0 }
        - { kind: resp, server: "h:2", commands: 1, server_bytes: 0, closed_by: server, one_sided: 0, holes: 0 }
        - { kind: tls, server: "h:1", server_bytes: 2000 }
        - { kind: tls, server: "h:2", server_bytes: 0 }
    expect: []
  - name: a plain port, and TLS on both sides
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 0 }
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 1 }
    expect: []
  - name: a ClientHello without an answer
    given:
      flow:
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: answered, client_bytes: 517,
            server_bytes: 0, one_sided: 0, holes: 0, first_frame: 1 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 1, case: tls_to_plain }]
  - name: a TLS port, one direction only, a hole, in plain text, without its start
    given:
      flow:
        - { kind: tls, handshake: answered, client_bytes: 517, server_bytes: 2000, one_sided: 0, holes: 0 }
        - { kind: tls, handshake: answered, client_bytes: 517, server_bytes: 0, one_sided: 1, holes: 0 }
        - { kind: tls, handshake: answered, client_bytes: 517, server_bytes: 0, one_sided: 0, holes: 1 }
        - { kind: resp, handshake: answered, client_bytes: 517, server_bytes: 0, one_sided: 0, holes: 0 }
        - { kind: tls, handshake: missed, client_bytes: 517, server_bytes: 0, one_sided: 0, holes: 0 }
        - { kind: tls, handshake: answered, client_bytes: 0, server_bytes: 0, one_sided: 0, holes: 0 }
    expect: []
  - name: stated in pasted text or a log (accept-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: accept-failed, text: SSL routines }
        - { node: "h:8", kind: accept-failed, text: Too many open files }
        - { node: "h:9", kind: other, text: SSL routines }
    expect: [{ case: reported, node: "h:1" }]
  - name: one node lists a plain-text port over TLS, one over plain text, and one the port of a silent node
    given:
      node: [{ node: "a:2", plain_port: 1 }, { node: "b:1", plain_port: 1 }, { node: "c:1" }]
      client_route:
        - { observer: "a:2", node: "a:2", port: 1, result: tls_off }
        - { observer: "b:1", node: "b:1", port: 1, result: ok }
        - { observer: "d:2", node: "c:1", port: 1, result: tls_off }
    expect: [{ case: plain_redirects, node: "a:2" }]
  - name: the failures have stopped
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      log_event:
        - { node: "h:1", kind: accept-failed, recent_count: 30, age_seconds: 2,
            text: "Error accepting a client connection: wrong version number" }
      past_failure: [{ node: "h:1", name: accept-failed }]
    expect: [{ node: "h:1", severity: null }]
  - name: the failures have stopped only on another node
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      log_event:
        - { node: "h:1", kind: accept-failed, recent_count: 30, age_seconds: 2,
            text: "Error accepting a client connection: wrong version number" }
      past_failure: [{ node: "h:2", name: accept-failed }]
    expect: [{ node: "h:1", severity: error }]
  - name: failures that are over, on the bus, or on a node that the scan can't reach either
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: tls }]
      log_event:
        - { node: "h:1", kind: accept-failed, recent_count: 50, age_seconds: 300,
            text: "client connection: no shared cipher" }
        - { node: "h:2", kind: accept-failed, recent_count: 50, age_seconds: 1,
            text: "cluster node connection: no shared cipher" }
        - { node: "h:3", kind: accept-failed, recent_count: 50, age_seconds: 1,
            text: "client connection: no shared cipher" }
    expect: []
  - name: a plain-text port closes one connection without a reply, and serves others
    given:
      flow:
        - { kind: resp, server: "h:1", commands: 1, server_bytes: 0, closed_by: server, one_sided: 0, holes: 0 }
        - { kind: resp, server: "h:1", commands: 9, server_bytes: 2000 }
    expect: []
  - name: the only handshake in the capture fails
    given:
      flow:
        - { client_host: c, server: "h:1", handshake: missed, first_frame: 1 }
        - { client_host: c, server: "h:1", tls_alert: unknown CA, tls_refused_by: client, first_frame: 7 }
    expect: [{ case: alert, connections: 1, first_frame: 7, who: client }]
  - name: the node was scanned on its plain-text port
    given:
      node: [{ node: "h:1", state: answered, tls_port: 2 }]
      log_event:
        - { node: "h:1", kind: accept-failed, recent_count: 21, age_seconds: 1,
            text: "Error accepting a client connection: alert unknown ca" }
    expect: [{ node: "h:1", tls_port: 2 }]
