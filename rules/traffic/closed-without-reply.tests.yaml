tests:
  - name: each SET of 2 MB is dropped
    given:
      flow: &flows
        - { client_host: d, server: "h:1", replies: 9 }
        - &first { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, unanswered: 1, commands: 1,
            client_bytes: 2000000, first_frame: 1, last_frame: 5 }
        - *first
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, commands: 0, client_bytes: 1100000,
            first_frame: 7, last_frame: 9 }
    expect: [{ connections: 3, why: big_request }]
  - name: the server was down
    given: { flow: *flows, traffic_outage: [{ node: "h:1" }] }
    expect: []
  - name: two are dropped; the others got an error, did not read, or are replication links
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, unanswered: 1, first_frame: 1,
            last_frame: 5 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, unanswered: 1, first_frame: 7,
            last_frame: 9 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 1, unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, unanswered: 1,
            client_zero_windows: 3 }
        - { client_host: c, server: "h:1", kind: replication, closed_by: server, errors: 0, unanswered: 1 }
        - { client_host: d, server: "h:1", replies: 9 }
    expect: []
  - name: a limit was lowered, and authentication fails, too
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, unanswered: 1, first_frame: 1,
            last_frame: 5 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, unanswered: 1, first_frame: 7,
            last_frame: 9 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, errors: 0, unanswered: 1, first_frame: 11,
            last_frame: 15 }
        - { client_host: d, server: "h:1", replies: 9 }
      traffic_action: [{ node: "h:1", command: CONFIG SET }]
      traffic_login: [{ node: "h:1", outcome: wrong_password }]
    expect: [{ connections: 3 }]
  - name: all end at once, and no connection to this server goes on working
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, first_frame: 1, last_frame: 50, closed_by: server, errors: 0,
            unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, first_frame: 1, last_frame: 50, closed_by: server, errors: 0,
            unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, first_frame: 1, last_frame: 50, closed_by: server, errors: 0,
            unanswered: 1 }
        - { client_host: c, server: "h:2", kind: resp, first_frame: 1, last_frame: 50, unanswered: 0, replies: 9 }
        - { client_host: c, server: "h:1", kind: resp, first_frame: 1, last_frame: 50, unanswered: 0, replies: 9,
            closed_by: server }
        - { client_host: c, server: "h:1", kind: resp, first_frame: 1, last_frame: 50, unanswered: 1, replies: 9 }
        - { client_host: c, server: "h:1", kind: resp, first_frame: 1, last_frame: 50, unanswered: 0, replies: 0 }
        - { client_host: c, server: "h:1", kind: resp, first_frame: 60, last_frame: 90, unanswered: 0, replies: 9 }
    expect: []
