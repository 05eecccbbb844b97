tests:
  - name: a flood
    given:
      cluster_info: [{ node: "h:9001", state: ok, publish_sent: 500000, messages_sent: 510000 }]
      node: [{ node: "h:9001", uptime_seconds: 600 }]
    expect: [{ node: "h:9001", percent: 98 }]
  - name: a message now and then on a quiet bus
    given:
      cluster_info: [{ node: "h:9001", state: ok, publish_sent: 500000, messages_sent: 510000 }]
      node: [{ node: "h:9001", uptime_seconds: 600000 }]
    expect: []
  - name: mostly pings
    given:
      cluster_info: [{ node: "h:9001", state: ok, publish_sent: 200000, messages_sent: 510000 }]
      node: [{ node: "h:9001", uptime_seconds: 60 }]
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
  - name: a burst on a node that has just started, and a long trickle on another
    given:
      cluster_info:
        - { node: "h:1", publish_sent: 5000, messages_sent: 5100 }
        - { node: "h:2", publish_sent: 500000, messages_sent: 510000 }
      node: [{ node: "h:1", uptime_seconds: 10 }, { node: "h:2", uptime_seconds: 600000 }]
    expect: []
