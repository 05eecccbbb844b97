tests:
  - name: a client is named only if it sent all calls
    given:
      node: [{ node: "h:1" }]
      slow_entry:
        - { node: "h:1", kind: slow, command: del, duration_us: 1500000, age_seconds: 90, client_host: app }
        - { node: "h:1", kind: slow, command: del, duration_us: 2500000, age_seconds: 90 }
    expect: [{ who: "" }]
  - name: PUBLISH is slow on a node with many patterns, and on one with few
    given:
      node: [{ node: "h:1" }, { node: "h:2" }]
      slow_entry:
        - { node: "h:1", kind: slow, command: publish, duration_us: 1500000, age_seconds: 90, client_host: app }
        - { node: "h:1", kind: slow, command: publish, duration_us: 50, age_seconds: 90 }
        - { node: "h:2", kind: slow, command: publish, duration_us: 1500000, age_seconds: 90 }
      info:
        - { node: "h:1", field: pubsub_patterns, value: "9000" }
        - { node: "h:2", field: pubsub_patterns, value: "9" }
        - { node: "h:2", field: pubsub_channels, value: "9000" }
    expect: [{ node: "h:1", why: patterns, who: one, times: 1 }, { node: "h:2", why: "" }]
  - name: a command of earlier scans
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: cluster|slot-stats, duration_us: 1500000, age_seconds: 10 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: below the duration that the operator has set
    parameters: { milliseconds: 5000 }
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: keys, duration_us: 1500000, age_seconds: 10 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: five times in an hour
    given:
      slow_entry:
        - { node: "h:9001", kind: slow, command: keys, duration_us: 150000, age_seconds: 10 }
        - { node: "h:9001", kind: slow, command: keys, duration_us: 350000, age_seconds: 20 }
        - { node: "h:9001", kind: slow, command: keys, duration_us: 150000, age_seconds: 30 }
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: [{ node: "h:9001", command: keys, times: 3, longest_ms: 350, age_seconds: 10 }]
  - name: one of two seconds
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: sort, duration_us: 2000000, age_seconds: 10 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: [{ command: sort, command_name: sort }]
  - name: once, short, long ago, or long enough for event-loop-blocked
    given:
      slow_entry:
        - { node: "h:9001", kind: slow, command: keys, duration_us: 150000, age_seconds: 10 }
        - { node: "h:9001", kind: slow, command: get, duration_us: 15000, age_seconds: 10 }
        - { node: "h:9001", kind: slow, command: sort, duration_us: 2000000, age_seconds: 10000 }
        - { node: "h:9001", kind: slow, command: flushall, duration_us: 9000000, age_seconds: 10 }
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: many calls of 50 ms that together keep the node busy
    given:
      node: [{ node: "h:1" }]
      slow_entry:
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }
    expect: [{ command: keys, times: 10 }]
  - name: a backup job sends SAVE
    given:
      slow_entry: [{ node: "h:1", kind: slow, command: save, duration_us: 2000000, age_seconds: 10 }]
      node: [{ node: "h:1" }]
    expect: [{ case: save }]
  - name: a long script
    given:
      slow_request:
        - { client: 10.0.0.9, node: "h:1", command: EVAL, ms: 900.0, began_s: 1.0, ended_s: 1.9, request_frame: 5,
            reply_frame: 9, stream: 0 }
      flow: [{ stream: 0, handshake_ms: 0.1 }, { stream: 1, handshake_ms: 800.0 }]
    expect: [{ case: capture, client: 10.0.0.9, node: "h:1", command: EVAL, count: 1, ms: 900 }]
  - name: who waited behind it is not blamed
    given:
      slow_request:
        - { client: 10.0.0.9, node: "h:1", command: KEYS, ms: 900.0, began_s: 1.0, ended_s: 1.9, request_frame: 5,
            reply_frame: 9, stream: 0 }
        - { client: 10.0.0.8, node: "h:1", command: GET, ms: 800.0, began_s: 1.1, ended_s: 1.905, request_frame: 6,
            reply_frame: 10, stream: 1 }
    expect: [{ client: 10.0.0.9, command: KEYS }]
  - name: it blocks the node now
    given:
      node: [{ node: "h:1" }]
      slow_entry:
        - { node: "h:1", kind: slow, command: keys, duration_us: 1500000, age_seconds: 1 }
        - { node: "h:1", kind: slow, command: keys, duration_us: 1500000, age_seconds: 3 }
        - { node: "h:1", kind: slow, command: sort, duration_us: 1500000, age_seconds: 1 }
    expect: [{ command: keys, severity: error }, { command: sort, severity: null }]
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
  - name: a server that waits for a CPU logs cheap commands and those of a scan
    given:
      node: [{ node: a }]
      slow_entry:
        - &info { node: a, command: info, duration_us: 1459000, age_seconds: 1 }
        - *info
        - *info
        - { node: a, command: set, duration_us: 2000000, age_seconds: 1 }
        - { node: a, command: scan, duration_us: 2000000, age_seconds: 1 }
        - &add { node: a, command: sadd, duration_us: 20000, age_seconds: 1 }
        - *add
        - *add
        - *add
        - *add
        - *add
        - *add
        - *add
        - *add
        - *add
    expect: []
  - name: a request that had to be retransmitted
    given:
      slow_request: [{ node: "h:1", command: EVAL, ms: 3349.0, began_s: 0.0, ended_s: 3.4, stream: 0, cheap: 0 }]
      flow: [{ stream: 0, client_unheard_s: 3.1, server_unheard_s: 0.0 }]
    expect: []
  - name: a command took longer than the timeout of the client
    given:
      complaint: [{ symptom: timeout, timeout_ms: 20 }]
      slow_entry: [{ node: "h:1", kind: slow, command: KEYS, duration_us: 30000, age_seconds: 9 }]
    expect: [{ case: delays_client, severity: null }]
  - name: one slow call does not make a server slow
    given:
      complaint: [{ symptom: slow }]
      slow_entry: [{ node: "h:1", kind: slow, command: KEYS, duration_us: 70000, age_seconds: 9 }]
    expect: [{ case: delays_client, severity: notice }]
