tests:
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
