tests:
  - name: gossip that it is healthy is not a suspicion
    given:
      bus_gossip:
        - { subject: "h:2", state: "fail?", reporter: "h:1" }
        - { subject: "h:2", state: "fail?", reporter: "h:3" }
        - { subject: "h:2", state: ok, reporter: "h:4" }
    expect: [{ reporters: 2 }]
