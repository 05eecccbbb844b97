tests:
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
