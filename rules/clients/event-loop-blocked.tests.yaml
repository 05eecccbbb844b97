tests:
  - name: four seconds at a timeout of two
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: debug, duration_us: 4000000, age_seconds: 30 }]
      node: [{ node: "h:9001", node_timeout_ms: 2000 }]
    expect: [{ node: "h:9001", what: debug, longest_ms: 4000, age_seconds: 30 }]
  - name: the process was not scheduled during a cheap command
    given:
      slow_entry:
        - { node: "h:1", kind: slow, command: info, duration_us: 1459000, age_seconds: 1 }
        - { node: "h:1", kind: slow, command: set, duration_us: 9000000, age_seconds: 1 }
      node: [{ node: "h:1", node_timeout_ms: 2000 }]
    expect: []
  - name: half an hour ago, on a server without a node timeout
    given:
      slow_entry: [{ node: "h:1", kind: slow, command: keys, duration_us: 8000000, age_seconds: 1800 }]
      node: [{ node: "h:1" }]
    expect: [{ what: keys, severity: warning }]
  - name: short, long ago, a move of a key, or a large reply
    given:
      slow_entry:
        - { node: "h:9001", kind: slow, command: keys, duration_us: 400000, age_seconds: 30 }
        - { node: "h:9001", kind: slow, command: keys, duration_us: 4000000, age_seconds: 30000 }
        - { node: "h:9001", kind: slow, command: restore-asking, duration_us: 4000000, age_seconds: 30 }
        - { node: "h:9001", kind: large-reply, command: keys, bytes: 4000000, age_seconds: 30 }
      node: [{ node: "h:9001", node_timeout_ms: 2000 }]
    expect: []
  - name: a union of sets, and its node is failed over
    given:
      slow_request:
        - { client: 10.0.0.9, node: "h:1", command: ZUNIONSTORE, ms: 4000.0, began_s: 1.0, ended_s: 5.0,
            request_frame: 5, stream: 3 }
        - { client: 10.0.0.8, node: "h:1", command: GET, ms: 4100.0, began_s: 0.9, ended_s: 5.0, request_frame: 4,
            stream: 4, cheap: 1 }
      traffic_event:
        - { kind: pfail, node: "h:2", subject: "h:1", seconds: 3.0, frame: 9 }
        - { kind: promoted, node: "h:4", subject: "h:1", seconds: 4.0, frame: 12 }
    expect: [{ case: capture, node: "h:1", client: 10.0.0.9, command: ZUNIONSTORE, outcome: promoted }]
  - name: a suspicion of another time, and a command that is quick by nature
    given:
      slow_request:
        - { client: 10.0.0.9, node: "h:1", command: ZUNIONSTORE, ms: 900.0, began_s: 1.0, ended_s: 1.9,
            request_frame: 5, stream: 3 }
        - { client: 10.0.0.9, node: "h:2", command: GET, ms: 900.0, began_s: 8.0, ended_s: 8.9, request_frame: 5,
            stream: 3, cheap: 1 }
      traffic_event:
        - { kind: pfail, node: "h:3", subject: "h:1", seconds: 9.0, frame: 9 }
        - { kind: pfail, node: "h:3", subject: "h:2", seconds: 8.5, frame: 9 }
    expect: []
  - name: a stall is a warning if it was a script that has been killed
    given:
      node:
        - { node: "h:1", node_timeout_ms: 5000 }
        - { node: "h:2", node_timeout_ms: 5000 }
        - { node: "h:3", node_timeout_ms: 5000 }
      slow_entry:
        - { node: "h:1", command: eval, duration_us: 9000000, age_seconds: 1 }
        - { node: "h:1", command: fcall, duration_us: 8000000, age_seconds: 50 }
        - { node: "h:2", command: eval, duration_us: 9000000, age_seconds: 1 }
        - { node: "h:3", command: keys, duration_us: 9000000, age_seconds: 1 }
      command_stat:
        - { node: "h:1", command: "script|kill", calls: 1, failed: 0 }
        - { node: "h:1", command: "function|kill", calls: 1, failed: 0 }
        - { node: "h:2", command: "script|kill", calls: 1, failed: 1 }
        - { node: "h:2", command: eval, calls: 1, failed: 0 }
        - { node: "h:3", command: "script|kill", calls: 1, failed: 0 }
    expect: [{ node: "h:1", severity: warning }, { node: "h:2", severity: null }, { node: "h:3", severity: null }]
  - name: one node is suspected and recovers, while the replica of another takes over
    given:
      slow_request:
        - { node: "h:1", command: KEYS, ms: 4000, began_s: 10, ended_s: 14 }
        - { node: "h:1", command: SORT, ms: 900, began_s: 11, ended_s: 14 }
        - { node: "h:2", command: KEYS, ms: 400, began_s: 10, ended_s: 11 }
        - { node: "h:3", command: KEYS, ms: 900, began_s: 20, ended_s: 21 }
      traffic_event:
        - { kind: pfail, node: "h:5", subject: "h:1", seconds: 12 }
        - { kind: fail, node: "h:6", subject: "h:1", seconds: 3 }
        - { kind: promoted, node: "h:4", subject: "h:1", seconds: 4 }
        - { kind: pfail, node: "h:6", subject: "h:2", seconds: 12 }
        - { kind: promoted, node: "h:7", subject: "h:2", seconds: 13 }
        - { kind: promoted, node: "h:8", subject: "h:3", seconds: 21 }
      flow: [{ server: "h:1", unanswered: 2 }, { server: "h:2", unanswered: 7 }]
    expect: [{ node: "h:1", command: KEYS, count: 1, reporters: 1, lost: 2, outcome: suspected }]
  - name: Sentinels replace one blocked master; the other they never thought down
    given:
      slow_request:
        - { node: "h:1", command: KEYS, ms: 4000, began_s: 10, ended_s: 14 }
        - { node: "h:3", command: KEYS, ms: 4000, began_s: 10, ended_s: 14 }
      traffic_sentinel:
        - { sentinel: "s:1", name: a, master: "h:1", config_epoch: 1, down_queries: 3, first_s: 0 }
        - { sentinel: "s:1", name: a, master: "h:2", config_epoch: 2, down_queries: 0, first_s: 15 }
        - { sentinel: "s:2", name: a, master: "h:2", config_epoch: 2, down_queries: 0, first_s: 15 }
        - { sentinel: "s:1", name: b, master: "h:3", config_epoch: 1, down_queries: 0, first_s: 0 }
        - { sentinel: "s:1", name: b, master: "h:4", config_epoch: 2, down_queries: 0, first_s: 15 }
    expect: [{ node: "h:1", reporters: 1, outcome: replaced }]
  - name: only the longest command of a node is a suspect
    given:
      slow_request:
        - { node: "h:1", command: KEYS, ms: 4000, began_s: 10, ended_s: 14 }
        - { node: "h:1", command: SORT, ms: 900, began_s: 20, ended_s: 21 }
      traffic_event: [{ kind: pfail, node: "h:5", subject: "h:1", seconds: 20.5 }]
    expect: []
