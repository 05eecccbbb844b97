tests:
  - name: one of four
    given:
      bus_gossip:
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.2:7001", state: "fail?", count: 3, first_frame: 5,
            last_frame: 50 }
      bus_node:
        - { node: "10.0.0.1:7001", last_frame: 90 }
        - { node: "10.0.0.2:7001", last_frame: 90 }
        - { node: "10.0.0.3:7001", last_frame: 90 }
        - { node: "10.0.0.4:7001", last_frame: 90 }
    expect: [{ reporter: "10.0.0.1:7001", subject: "10.0.0.2:7001", subjects: 1, count: 3 }]
  - name: others suspect it, too, once only, nobody else heard later
    given:
      bus_gossip:
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.2:7001", state: "fail?", count: 3, first_frame: 5,
            last_frame: 50 }
        - { reporter: "10.0.0.3:7001", subject: "10.0.0.2:7001", state: "fail", count: 3, first_frame: 5,
            last_frame: 50 }
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.4:7001", state: "fail?", count: 1, first_frame: 5,
            last_frame: 50 }
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.5:7001", state: "fail?", count: 9, first_frame: 5,
            last_frame: 99 }
        - { reporter: "10.0.0.1:7001", subject: "10.0.0.6:7001", state: "handshake", count: 9, first_frame: 5,
            last_frame: 50 }
      bus_node:
        - { node: "10.0.0.1:7001", last_frame: 90 }
        - { node: "10.0.0.3:7001", last_frame: 90 }
        - { node: "10.0.0.4:7001", last_frame: 90 }
        - { node: "10.0.0.2:7001", last_frame: 90 }
    expect: []
  - name: others suspect another node, or are only meeting this one
    given:
      bus_gossip:
        - { reporter: "h:1", subject: "h:2", state: "fail?", count: 3, last_frame: 50 }
        - { reporter: "h:3", subject: "h:2", state: handshake, count: 3, last_frame: 50 }
        - { reporter: "h:3", subject: "h:5", state: fail, count: 3, last_frame: 50 }
      bus_node: [{ node: "h:3", last_frame: 90 }, { node: "h:4", last_frame: 90 }]
    expect: [{ reporter: "h:1" }]
  - name: only one node besides the two was heard afterwards
    given:
      bus_gossip: [{ reporter: "h:1", subject: "h:2", state: "fail?", count: 3, last_frame: 50 }]
      bus_node: [{ node: "h:1", last_frame: 90 }, { node: "h:2", last_frame: 90 }, { node: "h:3", last_frame: 90 }]
    expect: []
