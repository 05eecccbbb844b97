tests:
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
  - name: a burst on a node that has just started, and a long trickle on another
    given:
      cluster_info:
        - { node: "h:1", publish_sent: 5000, messages_sent: 5100 }
        - { node: "h:2", publish_sent: 500000, messages_sent: 510000 }
      node: [{ node: "h:1", uptime_seconds: 10 }, { node: "h:2", uptime_seconds: 600000 }]
    expect: []
