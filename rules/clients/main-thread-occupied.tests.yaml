tests:
  - name: one command fills the stalls
    given:
      ping_series:
        - { node: "h:1", window_ms: 5000, busy_ms: 1700, commands: 500, stalls: 8, stalled_ms: 1600, worst_ms: 240 }
      load_share: [{ node: "h:1", resource: time, part: command, amount: 1650, command: KEYS, count: 8 }]
    expect: [{ case: stalling_command, severity: null }]
  - name: a single stall that is shorter than the timeout of the client
    given:
      complaint: [{ timeout_ms: 2000 }]
      ping_series:
        - { node: "h:1", window_ms: 5000, busy_ms: 250, commands: 500, stalls: 1, stalled_ms: 240, worst_ms: 240 }
      load_share: [{ node: "h:1", resource: time, part: command, amount: 240, command: KEYS, count: 1 }]
    expect: [{ case: unusual_command, severity: notice }]
  - name: a command that is too short to stall the node takes much of its time
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 4500, commands: 500, stalls: 0, stalled_ms: 0 }]
      load_share:
        - { node: "h:1", resource: time, part: command, amount: 3000, command: SORT, count: 9000 }
        - { node: "h:1", resource: time, part: command, amount: 900, command: GET, count: 90000 }
    expect: [{ case: costly_command, command: SORT }]
  - name: cheap commands saturate the node
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 4500, commands: 500, stalls: 0, stalled_ms: 0 }]
      load_share: [{ node: "h:1", resource: time, part: command, amount: 900, command: GET, count: 90000 }]
    expect: [{ case: saturated, busy: 90 }]
  - name: a light load
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
      load_share:
        - { node: "h:1", resource: time, part: command, amount: 90, command: GET, count: 9000 }
        - { node: "h:1", resource: time, part: expiry, amount: 5, count: 100 }
    expect: []
  - name: background work fills the stalls
    given:
      ping_series:
        - { node: "h:1", window_ms: 5000, busy_ms: 900, commands: 500, stalls: 3, stalled_ms: 200, worst_ms: 90 }
      load_share:
        - { node: "h:1", resource: time, part: expiry, amount: 100, count: 3 }
        - { node: "h:1", resource: time, part: eviction, amount: 100, count: 3 }
        - { node: "h:1", resource: time, part: fork, amount: 100, count: 3 }
        - { node: "h:1", resource: time, part: fsync, amount: 100, count: 3 }
    expect: [{ case: expiry }, { case: eviction }, { case: fork }, { case: fsync }]
  - name: a fork is slow, but something else fills the stalls
    given:
      ping_series:
        - { node: "h:1", window_ms: 5000, busy_ms: 900, commands: 500, stalls: 9, stalled_ms: 900, worst_ms: 120 }
      load_share:
        - { node: "h:1", resource: time, part: fork, amount: 30, count: 1 }
        - { node: "h:1", resource: time, part: waiting, amount: 850, percent: 90 }
    expect: [{ case: slow_fork }, { case: waiting }]
  - name: the node uses up its CPU quota
    given:
      ping_series:
        - { node: "h:1", window_ms: 5000, busy_ms: 900, commands: 5000, stalls: 30, stalled_ms: 2400, worst_ms: 80 }
      host_process: [{ node: "h:1", processor_limit: 20 }]
    expect: [{ case: cpu_limit }]
