tests:
  - name: two of three suspect it
    given:
      bus_gossip:
        - { reporter: "h1:7001", subject: "h2:7001", state: "fail?", count: 3, seconds: 1.0, first_frame: 5 }
        - { reporter: "h3:7001", subject: "h2:7001", state: "fail?", count: 2, seconds: 0.5, first_frame: 7 }
    expect: [{ subject: "h2:7001", reporters: 2, count: 5, first_frame: 5 }]
  - name: one node flags another for several seconds
    given:
      bus_gossip: [{ reporter: "h1:7001", subject: "h2:7001", state: "fail?", count: 9, seconds: 3.0 }]
    expect: [{ subject: "h2:7001", reporters: 1 }]
  - name: the nodes of one host flag a node briefly after an outage, and another node is already failed
    given:
      bus_gossip:
        - { reporter: "h1:7001", subject: "h2:7001", state: "fail?", seconds: 0.1 }
        - { reporter: "h1:7002", subject: "h2:7001", state: "fail?", seconds: 0.5 }
        - { reporter: "h3:7001", subject: "h4:7001", state: fail, seconds: 9.0 }
    expect: []
