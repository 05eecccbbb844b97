tests:
  - name: a node that has just started, and an incoming link that is the other end's
    given:
      bus_link:
        - { observer: "h:1", peer: "h:2", direction: to, age_ms: 9000 }
        - { observer: "h:2", peer: "h:3", direction: from, age_ms: 9000 }
      node:
        - { node: "h:1", uptime_seconds: 12 }
        - { node: "h:2", uptime_seconds: 90000 }
        - { node: "h:3", uptime_seconds: 90000 }
    expect: []
