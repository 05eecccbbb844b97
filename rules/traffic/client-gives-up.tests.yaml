tests:
  - name: two connections were given up; the others were answered, closed by the server, or are another client's
    given:
      traffic_command:
        - { client: c, node: "h:1", command: SORT, calls: 5, replies: 0, last_s: 15 }
        - { client: d, node: "h:1", command: GET, calls: 9, replies: 9, last_s: 15 }
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, seconds: 1, unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, seconds: 1, unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, seconds: 1, unanswered: 0 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: server, seconds: 1, unanswered: 1 }
        - { client_host: c, server: "h:1", kind: replication, closed_by: client, seconds: 1, unanswered: 1 }
        - { client_host: d, server: "h:1", kind: resp, closed_by: client, seconds: 1, unanswered: 1 }
    expect: []
  - name: "the server has stopped: its last replies to others are old, or were few"
    given:
      traffic_command:
        - { client: c, node: "h:1", command: SORT, calls: 20, replies: 4, last_s: 60 }
        - { client: d, node: "h:1", command: GET, calls: 90, replies: 90, last_s: 15 }
        - { client: d, node: "h:1", command: PING, calls: 9, replies: 1, last_s: 60 }
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, seconds: 1, unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, seconds: 1, unanswered: 1 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, seconds: 1, unanswered: 1 }
    expect: []
