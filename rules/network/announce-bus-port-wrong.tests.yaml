tests:
  - name: a forwarded port that works, beside a node whose bus is broken
    given:
      node: [{ node: "h:1", port: 1, state: answered }]
      config: [{ node: "h:1", name: cluster-announce-bus-port, value: "30001", origin: live }]
      probe:
        - { kind: bus-port, node: "h:1", result: open }
        - { kind: bus-port, node: "h:2", result: refused }
        - { kind: path, node: "h:1", result: clear }
      member: [{ node: "h:1", observers: 5, disconnected_votes: 1 }]
      broken_connection:
        - { origin: "h:1", target: "h:2", purpose: bus }
        - { origin: "h:3", target: "h:1", purpose: replication }
    expect: []
  - name: one of two nodes announces a wrong port, and its file has other values
    given:
      node: [{ node: "h:1", port: 1, state: answered }, { node: "h:2", port: 2, state: answered }]
      config:
        - { node: "h:1", name: cluster-announce-bus-port, value: "7", origin: live }
        - { node: "h:1", name: cluster-announce-bus-port, value: "8", origin: /redis.conf }
        - { node: "h:1", name: cluster-port, value: "7", origin: /redis.conf }
        - { node: "h:2", name: cluster-port, value: "7", origin: live }
        - { node: "h:2", name: cluster-announce-bus-port, value: "7", origin: live }
      probe: [{ kind: bus-port, node: "h:1", result: refused }, { kind: bus-port, node: "h:2", result: timed_out }]
      member: [{ node: "h:1", disconnected_votes: 5 }, { node: "h:2", disconnected_votes: 1 }]
    expect: [{ node: "h:1", announced: 7, listening: 10001 }]
