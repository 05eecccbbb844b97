tests:
  - name: a flood on a node that has sent mostly pings since its start
    given:
      cluster_info:
        - { node: "h:1", known_nodes: 6, publish_sent: 500000, messages_sent: 90000000 }
      counter: [{ node: "h:1", name: publish_calls, total: 100000, trend: growing, per_second: 500 }]
    expect: [{ node: "h:1", per_second: 2500 }]
  - name: an application that publishes a hundred messages per second
    given:
      cluster_info:
        - { node: "h:1", known_nodes: 6, publish_sent: 500000, messages_sent: 510000 }
      counter:
        - { node: "h:1", name: publish_calls, total: 100000, trend: growing, per_second: 100 }
        - { node: "h:1", name: total_commands_processed, total: 900000, trend: growing, per_second: 500 }
    expect: []
  - name: in a capture, a loop of PUBLISH
    given:
      bus_message:
        - { sender: "h1:7001", source: h1, type: PUBLISH, bytes: 200000, count: 150, first_frame: 9 }
        - { sender: "h1:7001", source: h1, type: PUBLISHSHARD, bytes: 200000, count: 50, first_frame: 8 }
        - { sender: "h1:7001", source: h1, type: PING, bytes: 100000, count: 40, first_frame: 1 }
    expect: [{ case: capture, bytes: 400000, count: 200, percent: 80, first_frame: 8 }]
  - name: in a capture, few, or a small share
    given:
      bus_message:
        - { sender: "h1:7001", source: h1, type: PUBLISH, bytes: 400000, count: 199, first_frame: 9 }
        - { sender: "h2:7001", source: h2, type: PUBLISH, bytes: 4000, count: 400, first_frame: 9 }
        - { sender: "h1:7001", source: h1, type: PING, bytes: 10000, count: 400, first_frame: 1 }
    expect: []
  - name: in a capture, the nodes of one host, each with a share
    given:
      bus_message:
        - { sender: "127.0.0.1:7001", source: 127.0.0.1, type: PUBLISH, bytes: 450000, count: 400, first_frame: 9 }
        - { sender: "127.0.0.1:7002", source: 127.0.0.1, type: PUBLISH, bytes: 450000, count: 400, first_frame: 9 }
        - { sender: "127.0.0.1:7001", source: 127.0.0.1, type: PING, bytes: 100000, count: 40, first_frame: 1 }
    expect: []
  - name: a burst on a node that has just started, and a flood that has ended on another
    given:
      cluster_info:
        - { node: "h:1", known_nodes: 6, publish_sent: 5000, messages_sent: 5100 }
        - { node: "h:2", known_nodes: 6, publish_sent: 90000000, messages_sent: 90100000 }
      counter:
        - { node: "h:1", name: publish_calls, total: 1000, trend: growing, per_second: 500 }
        - { node: "h:2", name: publish_calls, total: 18000000, trend: past, per_second: 0 }
    expect: []
  - name: links overflowed three times in the last minutes
    given:
      counter: [{ node: "h:1", name: bus_link_overflows, total: 3, trend: recent }]
      server_log: [{ node: "h:1", file: /l }]
    expect: [{ case: overflow, node: "h:1", dropped: 3, severity: null }]
  - name: links overflowed long ago
    given:
      counter:
        - { node: "h:1", name: bus_link_overflows, total: 3, trend: past }
        - { node: "h:1", name: evicted_keys, total: 3, trend: growing }
      server_log: [{ node: "h:1", file: /l }]
    expect: []
  - name: links overflowed at an unknown time
    given:
      counter: [{ node: "h:2", name: bus_link_overflows, total: 3, trend: past }]
      server_log: [{ node: "h:1", file: /l }]
    expect: [{ case: overflow, node: "h:2", dropped: 3, severity: notice }]
