tests:
  - name: writes are paused, and nobody has tried one yet
    given: { probe: [{ kind: pause, node: "h:9001", result: write }] }
    expect: [{ node: "h:9001", effect: writes, waiting: 0 }]
  - name: the server is waiting to shut down
    given:
      probe: [{ kind: pause, node: "h:9001", result: write }]
      info: [{ node: "h:9001", section: server, field: shutdown_in_milliseconds, value: "8200" }]
    expect: []
  - name: it says so itself
    given: { client_load: [{ node: "h:9001", paused_reason: client_pause, paused_actions: write, paused_ms: 90000 }] }
    expect: [{ node: "h:9001", actions: write, seconds: 90 }]
  - name: two clients hang in SET
    given:
      client:
        - { node: "h:9001", kind: normal, flags: b, command: set }
        - { node: "h:9001", kind: normal, flags: b, command: set }
    expect: [{ node: "h:9001", waiting: 2, effect: writes }]
  - name: it answers its peers and not us
    given:
      node: [{ node: "h:9001", state: unresponsive }, { node: "h:9002", state: answered, node_timeout_ms: 2000 }]
      member: [{ node: "h:9001", fail_votes: 0, pfail_votes: 0, disconnected_votes: 0, observers: 5 }]
      run: [{ kind: live, timeout_ms: 5000 }]
    expect: [{ node: "h:9001", effect: all }]
  - name: a manual failover, clients that wait by themselves, no pause
    given:
      client_load:
        - { node: "h:9001", paused_reason: failover_in_progress, paused_actions: write, paused_ms: 900 }
        - { node: "h:9002", paused_reason: none, paused_actions: none, paused_ms: 0 }
        - { node: "h:9003" }
      client:
        - { node: "h:9003", kind: normal, flags: b, command: blpop }
        - { node: "h:9003", kind: normal, flags: B, command: set }
    expect: []
  - name: a frozen node, or a scan too short to tell
    given:
      node:
        - { node: "h:9001", state: unresponsive }
        - { node: "h:9002", state: answered, node_timeout_ms: 15000 }
        - { node: "h:9003", state: unresponsive }
      member:
        - { node: "h:9001", fail_votes: 0, pfail_votes: 0, disconnected_votes: 0, observers: 5 }
        - { node: "h:9003", fail_votes: 5, pfail_votes: 0, disconnected_votes: 5, observers: 5 }
      run: [{ kind: live, timeout_ms: 5000 }]
    expect: []
  - name: a ping to it waits already
    given:
      node: [{ node: "h:9001", state: unresponsive }, { node: "h:9002", state: answered, node_timeout_ms: 2000 }]
      member: [{ node: "h:9001", fail_votes: 0, pfail_votes: 0, disconnected_votes: 0, observers: 5 }]
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 1200 }]
      run: [{ kind: live, timeout_ms: 5000 }]
    expect: []
  - name: of four silent nodes one is paused; the others are suspected, unknown to the cluster, or miss pings
    given:
      node:
        - { node: "h:1", state: unresponsive }
        - { node: "h:2", state: unresponsive }
        - { node: "h:3", state: unresponsive }
        - { node: "h:4", state: unresponsive }
        - { node: "h:5", state: answered, node_timeout_ms: 2000 }
      member:
        - { node: "h:1", fail_votes: 0, pfail_votes: 0, disconnected_votes: 0, observers: 1 }
        - { node: "h:2", fail_votes: 0, pfail_votes: 1, disconnected_votes: 0, observers: 1 }
        - { node: "h:3", fail_votes: 0, pfail_votes: 0, disconnected_votes: 0, observers: 0 }
        - { node: "h:4", fail_votes: 0, pfail_votes: 0, disconnected_votes: 0, observers: 1 }
      bus_silence: [{ observer: "h:5", node: "h:4" }]
      run: [{ kind: live, timeout_ms: 5000 }]
    expect: [{ node: "h:1" }]
