tests:
  - name: in a capture, a client port, refused, few
    given:
      connect_failure:
        - { client: h1, server: "h2:7001", outcome: unanswered, bus: 0, count: 30, syns: 30, first_frame: 5 }
        - { client: h1, server: "h2:17001", node: "h2:7001", outcome: refused, bus: 1, count: 30, syns: 30,
            first_frame: 5 }
        - { client: h1, server: "h3:17001", node: "h3:7001", outcome: unanswered, bus: 1, count: 2, syns: 2,
            first_frame: 5 }
      bus_node: [{ node: "h2:7001", last_frame: 90 }]
    expect: []
  - name: in a capture, the host is down
    given:
      connect_failure:
        - { client: h1, server: "h2:17001", node: "h2:7001", outcome: unanswered, bus: 1, count: 1, syns: 3,
            first_frame: 5 }
        - { client: h9, server: "h2:7001", outcome: unanswered, bus: 0, count: 1, syns: 4, first_frame: 6 }
      bus_node: [{ node: "h2:7001", last_frame: 4 }, { node: "h3:7001", last_frame: 90 }]
    expect: []
  - name: in a capture, the node speaks
    given:
      connect_failure:
        - { client: h1, server: "h2:17001", node: "h2:7001", outcome: unanswered, bus: 1, count: 1, syns: 3,
            first_frame: 5 }
        - { client: h9, server: "h2:7001", outcome: unanswered, bus: 0, count: 1, syns: 4, first_frame: 6 }
      bus_node: [{ node: "h2:7001", last_frame: 90 }, { node: "h3:7001", last_frame: 90 }]
    expect: [{ node: "h2:7001" }]
  - name: in a capture, the node is silent, but its client port refuses connections or was tried only once
    given:
      connect_failure:
        - { client: a, server: "b:17001", node: "b:7001", outcome: unanswered, bus: 1, syns: 3, first_frame: 5 }
        - { client: c, server: "b:7001", outcome: refused, syns: 4 }
        - { client: c, server: "b:7001", outcome: unanswered, syns: 1 }
        - { client: c, server: "d:7001", outcome: unanswered, syns: 4 }
      bus_node: [{ node: "b:7001", last_frame: 4 }, { node: "d:7001", last_frame: 90 }]
    expect: [{ node: "b:7001", itself: silent }]
  - name: a replaced master is blocked, while its replication and the link to another node connect
    given:
      node:
        - { node: "h:1", port: 1, state: answered }
        - { node: "h:2", port: 2, state: answered, known_nodes: 6, node_timeout_ms: 2000 }
      member: [{ node: "h:1", role: master, slot_count: 0, observers: 1 }]
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:4", live_replicas: 0 }]
      bus_silence: [{ observer: "h:2", node: "h:1", ping_age_ms: 8300 }]
      broken_connection:
        - { origin: "h:4", target: "h:1", purpose: replication, holds: packets }
        - { origin: "h:2", target: "h:3", purpose: bus, holds: packets }
    expect: [{ node: "h:1", successor: "h:4" }]
  - name: the failed connections are for replication, on a higher layer, not probed, or to another node
    given:
      node: [{ node: "h:1", port: 1, state: answered }]
      member: [{ node: "h:1", observers: 1 }]
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: replication, layer: packets, probed: 1 }
        - { origin: "h:2", target: "h:1", purpose: bus, layer: tls, probed: 1 }
        - { origin: "h:3", target: "h:1", purpose: bus, layer: packets, probed: 0 }
        - { origin: "h:2", target: "h:3", purpose: bus, layer: packets, probed: 1 }
    expect: []
  - name: in a capture, the host that fails to connect is cut off itself
    given:
      connect_failure:
        - { client: a, node: "b:1", outcome: unanswered, bus: 1, syns: 9, first_frame: 9, last_frame: 90 }
      bus_message: [{ source: a, last_frame: 8 }, { source: c, last_frame: 90 }]
    expect: []
  - name: in a capture, the connections to a silent node hang, while those to another work
    given:
      connect_failure: [{ client: a, node: "b:1", outcome: unanswered, bus: 1, syns: 9, first_frame: 9 }]
      flow: [{ server: "b:1", one_sided: 1, retransmissions: 5 }, { server: "c:1", one_sided: 0, retransmissions: 0 }]
    expect: []
