tests:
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
