tests:
  - name: a report that takes longer than the client waits
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: ZUNION, calls: 20, replies: 0, last_s: 15.0 }
        - { client: 10.0.0.8, node: "h:1", command: GET, calls: 200, replies: 199, last_s: 15.0 }
      flow:
        - { stream: 4, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 30 }
        - { stream: 5, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 40 }
        - { stream: 6, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 50 }
    expect: [{ client: 10.0.0.9, command: ZUNION, times: 20, stream: 4 }]
  - name: the server answers nobody, closes itself, or answers most
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: GET, calls: 20, replies: 0, last_s: 15.0 }
        - { client: 10.0.0.9, node: "h:2", command: GET, calls: 20, replies: 0, last_s: 15.0 }
        - { client: 10.0.0.8, node: "h:2", command: SET, calls: 20, replies: 20, last_s: 15.0 }
        - { client: 10.0.0.9, node: "h:3", command: GET, calls: 20, replies: 17, last_s: 15.0 }
        - { client: 10.0.0.8, node: "h:3", command: SET, calls: 20, replies: 20, last_s: 15.0 }
      flow:
        - { stream: 1, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 30 }
        - { stream: 2, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 30 }
        - { stream: 3, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 30 }
        - { stream: 4, client_host: 10.0.0.9, server: "h:2", kind: resp, closed_by: server, unanswered: 1,
            last_frame: 30 }
        - { stream: 5, client_host: 10.0.0.9, server: "h:2", kind: resp, closed_by: server, unanswered: 1,
            last_frame: 30 }
        - { stream: 6, client_host: 10.0.0.9, server: "h:2", kind: resp, closed_by: server, unanswered: 1,
            last_frame: 30 }
        - { stream: 7, client_host: 10.0.0.9, server: "h:3", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 30 }
        - { stream: 8, client_host: 10.0.0.9, server: "h:3", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 30 }
        - { stream: 9, client_host: 10.0.0.9, server: "h:3", kind: resp, closed_by: client, seconds: 0.4, unanswered: 1,
            last_frame: 30 }
    expect: []
  - name: it hangs up at once
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: GET, calls: 3, replies: 0, last_s: 15.0 }
        - { client: 10.0.0.8, node: "h:1", command: SET, calls: 200, replies: 199, last_s: 15.0 }
      flow:
        - { stream: 4, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.001,
            unanswered: 1, last_frame: 30 }
        - { stream: 5, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.009,
            unanswered: 1, last_frame: 40 }
        - { stream: 6, client_host: 10.0.0.9, server: "h:1", kind: resp, closed_by: client, seconds: 0.001,
            unanswered: 1, last_frame: 50 }
    expect: []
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
