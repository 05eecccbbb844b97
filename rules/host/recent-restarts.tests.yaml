tests:
  - name: the whole cluster was set up two hours ago, and one node was added later
    given:
      node:
        - { node: "h:1", uptime_seconds: 600 }
        - { node: "h:2", uptime_seconds: 7200 }
        - { node: "h:3", uptime_seconds: 7200 }
        - { node: "h:4", uptime_seconds: 7200 }
    expect: []
