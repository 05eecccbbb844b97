tests:
  - name: two of three suspect it
    given:
      bus_gossip:
        - { reporter: "h1:7001", subject: "h2:7001", state: "fail?", count: 3, seconds: 1.0, first_frame: 5 }
        - { reporter: "h3:7001", subject: "h2:7001", state: "fail?", count: 2, seconds: 0.5, first_frame: 7 }
    expect: [{ subject: "h2:7001", reporters: 2, count: 5, first_frame: 5 }]
  - name: one only, and about different nodes, and failed
    given:
      bus_gossip:
        - { reporter: "h1:7001", subject: "h2:7001", state: "fail?", count: 3, seconds: 1.0, first_frame: 5 }
        - { reporter: "h3:7001", subject: "h4:7001", state: "fail?", count: 2, seconds: 0.5, first_frame: 7 }
        - { reporter: "h5:7001", subject: "h2:7001", state: "fail", count: 2, seconds: 0.5, first_frame: 7 }
    expect: []
  - name: gossip that it is healthy is not a suspicion
    given:
      bus_gossip:
        - { subject: "h:2", state: "fail?", reporter: "h:1" }
        - { subject: "h:2", state: "fail?", reporter: "h:3" }
        - { subject: "h:2", state: ok, reporter: "h:4" }
    expect: [{ reporters: 2 }]
