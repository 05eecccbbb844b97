tests:
  - name: a wrong master name
    given: { traffic_command: [{ client: c, node: "h:1", command: SENTINEL, replies: 8, errors: 0, misses: 8 }] }
    expect: [{ client: c }]
  - name: an old Sentinel rejects CLIENT SETINFO, and returns the master's address
    given:
      traffic_command:
        - { client: c, command: CLIENT SETINFO, replies: 12, errors: 12, misses: 0 }
        - { client: c, command: SENTINEL, replies: 12, errors: 0, misses: 0 }
    expect: []
  - name: it falls back to RESP2
    given:
      traffic_command:
        - { client: c, node: "h:1", command: HELLO, replies: 8, errors: 8, misses: 0 }
        - { client: c, node: "h:1", command: GET, replies: 8, errors: 0, misses: 0 }
    expect: []
  - name: HELLO comes before the password, is unknown, or is followed by a wrong password; a pool is filled in advance
    given:
      traffic_command:
        - { client: a, command: HELLO, replies: 8, errors: 8, misses: 0 }
        - { client: b, command: HELLO, replies: 8, errors: 8, misses: 0 }
        - { client: c, command: HELLO, replies: 8, errors: 8, misses: 0 }
        - { client: d, command: CLIENT, replies: 8, errors: 8, misses: 0 }
      traffic_error: [{ client: a, command: HELLO, code: NOAUTH }, { client: b, command: HELLO, code: ERR },
        { client: b, command: CLIENT, code: NOAUTH }]
      traffic_login: [{ client: a, outcome: late }, { client: c, outcome: wrong_password }]
      flow:
        - { client_host: a, kind: resp, last_refused: HELLO, closed_by: client, idle_seconds: 0.001 }
        - { client_host: b, kind: resp, last_refused: HELLO, closed_by: client, idle_seconds: 0.001 }
        - { client_host: c, kind: resp, last_refused: HELLO, closed_by: client, idle_seconds: 0.001 }
    expect: [{ client: a, why: hello_first }, { client: b, why: no_fallback }]
  - name: one start that ends at HELLO, one that waits afterwards, and one whose PING is refused
    given:
      traffic_command:
        - { client: a, command: HELLO, replies: 1, errors: 1, misses: 0 }
        - { client: b, command: HELLO, replies: 1, errors: 1, misses: 0 }
        - { client: c, command: PING, replies: 1, errors: 1, misses: 0 }
      flow:
        - { client_host: a, kind: resp, last_refused: HELLO, closed_by: client, idle_seconds: 0.001 }
        - { client_host: a, kind: replication }
        - { client_host: b, kind: resp, last_refused: HELLO, closed_by: client, idle_seconds: 5 }
        - { client_host: c, kind: resp, last_refused: PING, closed_by: client, idle_seconds: 0.001 }
    expect: [{ client: a, why: no_fallback }]
