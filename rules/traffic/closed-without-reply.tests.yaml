tests:
  - name: a NAT resets three idle connections
    given:
      flow:
        - &nat { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1, was_reset: 1,
            waited_s: 0.0001, idle_before_s: 65.2, server_ttl: 63, reset_ttl: 64 }
        - *nat
        - *nat
    expect: [{ case: explained, connections: 3, how: reset, why: idle_reset, idle_seconds: 65, severity: null }]
  - name: one TLS connection is reset, and nothing shows by whom
    given:
      flow:
        - { client_host: c, server: "h:1", kind: tls, closed_by: server, unanswered: 1, was_reset: 1, waited_s: 0.1,
            idle_before_s: 0.2, server_ttl: 64, reset_ttl: 64 }
    expect: [{ how: reset, why: null, activity: busy, severity: warning }]
  - name: the RST is the only packet from the server's address
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1, was_reset: 1, waited_s: 0.1,
            idle_before_s: 30, reset_ttl: 64 }
    expect: [{ how: reset, why: null, activity: idle }]
  - name: the client sends a request on a connection that the server has closed
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1, was_reset: 1, waited_s: 0,
            idle_before_s: 12 }
    expect: [{ case: explained, how: closed, why: idle_closed }]
  - name: a SET of 2 MB is dropped
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1, commands: 1,
            client_bytes: 2000000 }
    expect: [{ case: explained, why: big_request }]
  - name: CLIENT KILL ends blocked workers
    given:
      flow:
        - &worker { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1,
            last_at: "2027-01-01T10:00:00.1Z" }
        - *worker
        - *worker
      traffic_action: [{ client: admin, node: "h:1", command: CLIENT KILL, at: "2027-01-01T10:00:00Z" }]
    expect: [{ case: explained, why: command, admin: admin, connections: 3, severity: warning }]
  - name: the connections were open at the end, got an error, were not read, or were replication links
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 0 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1, last_refused: AUTH }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1, client_zero_windows: 3 }
        - { client_host: c, server: "h:1", kind: replication, closed_by: server, unanswered: 1 }
        - { client_host: c, server: "h:2", kind: resp, closed_by: server, unanswered: 1 }
      traffic_login: [{ node: "h:2", outcome: too_many_clients }]
    expect: []
  - name: a restart ends the blocking commands of idle workers
    given:
      flow:
        - &blocked { client_host: c, server: "h:1", kind: resp, closed_by: server, unanswered: 1, waited_s: 9.0,
            unanswered_may_block: 1 }
        - *blocked
        - *blocked
    expect: [{ connections: 3, severity: warning }]
