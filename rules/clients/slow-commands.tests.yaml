tests:
  - name: it blocks the node now
    given:
      node: [{ node: "h:1" }]
      slow_entry: [{ node: "h:1", kind: slow, command: keys, duration_us: 1500000, age_seconds: 1 }]
    expect: [{ severity: error }]
  - name: it was half an hour ago
    given:
      node: [{ node: "h:1" }]
      slow_entry: [{ node: "h:1", kind: slow, command: keys, duration_us: 1500000, age_seconds: 1800 }]
    expect: [{ severity: notice }]
  - name: another node, before and after, the same connection, shorter ones
    given:
      slow_request:
        - { client: 10.0.0.7, node: "h:1", command: SORT, ms: 800.0, began_s: 5.0, ended_s: 5.8, request_frame: 6,
            reply_frame: 10, stream: 1 }
        - { client: 10.0.0.9, node: "h:2", command: KEYS, ms: 900.0, began_s: 4.95, ended_s: 5.85, request_frame: 5,
            reply_frame: 9, stream: 2 }
        - { client: 10.0.0.6, node: "h:1", command: KEYS, ms: 900.0, began_s: 1.0, ended_s: 1.9, request_frame: 5,
            reply_frame: 9, stream: 3 }
        - { client: 10.0.0.6, node: "h:1", command: SORT, ms: 850.0, began_s: 8.0, ended_s: 8.85, request_frame: 5,
            reply_frame: 9, stream: 3 }
    expect:
      - { client: 10.0.0.7, command: SORT }
      - { client: 10.0.0.9, command: KEYS }
      - { client: 10.0.0.6, command: KEYS }
      - { client: 10.0.0.6, command: SORT }
  - name: a command that can't cost that much, and a client that does not read
    given:
      slow_request:
        - { node: "h:1", command: HGETALL, ms: 1900.0, began_s: 0.0, ended_s: 1.9, stream: 0, cheap: 1 }
        - { client: 10.0.0.7, node: "h:1", command: LRANGE, ms: 900.0, began_s: 5.0, ended_s: 5.9, stream: 2, cheap: 0 }
      flow: [{ stream: 2, handshake_ms: 0.1, client_zero_windows: 2 }]
    expect: []
  - name: quick ones, and a slow network
    given:
      slow_request:
        - { client: 10.0.0.9, node: "h:1", command: GET, ms: 99.0, began_s: 1.0, ended_s: 1.1, request_frame: 5,
            reply_frame: 9, stream: 0 }
        - { client: 10.0.0.8, node: "h:1", command: GET, ms: 200.0, began_s: 2.0, ended_s: 2.2, request_frame: 5,
            reply_frame: 9, stream: 1 }
      flow: [{ stream: 1, handshake_ms: 190.0 }]
    expect: []
  - name: a SORT waits behind KEYS, and a script is never answered
    given:
      slow_request:
        - { node: "h:1", command: KEYS, ms: 900, began_s: 1, ended_s: 1.9, stream: 1 }
        - { node: "h:1", command: SORT, ms: 800, began_s: 1.1, ended_s: 1.9, stream: 2 }
        - { node: "h:2", command: EVAL, ms: 900, unanswered: 1 }
    expect: [{ command: KEYS }]
  - name: two slow commands of one pipeline
    given:
      slow_request:
        - { node: "h:1", command: KEYS, ms: 900, began_s: 1, ended_s: 1.9, stream: 1 }
        - { node: "h:1", command: SORT, ms: 800, began_s: 1.1, ended_s: 1.9, stream: 1 }
    expect: [{ command: KEYS }, { command: SORT }]
  - name: two scripts of two clients that take equally long
    given:
      slow_request:
        - { client: a, node: "h:1", command: EVAL, ms: 900, began_s: 1, ended_s: 1.9, stream: 1 }
        - { client: b, node: "h:1", command: EVAL, ms: 900, began_s: 1, ended_s: 1.9, stream: 2 }
    expect: [{ client: a }, { client: b }]
  - name: a small CPU limit delays the commands of a scan
    given:
      node: [{ node: a }, { node: b }]
      pod: [{ node: a, pod: a, processor_limit: 5 }, { node: b, pod: b, processor_limit: 200 }]
      slow_entry:
        - &scan { node: a, command: cluster|countkeysinslot, duration_us: 190000, age_seconds: 9 }
        - *scan
        - *scan
        - &keys { node: a, command: keys, duration_us: 190000, age_seconds: 9 }
        - *keys
        - *keys
        - { node: a, command: client|list, duration_us: 2000000, age_seconds: 9 }
        - &info { node: b, command: info, duration_us: 190000, age_seconds: 9 }
        - *info
        - *info
    expect: [{ node: a, command: client|list }, { node: a, command: keys }, { node: b, command: info }]
