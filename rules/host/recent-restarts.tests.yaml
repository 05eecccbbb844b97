tests:
  - name: one of six
    given:
      node:
        - { node: "h:9001", uptime_seconds: 600 }
        - { node: "h:9002", uptime_seconds: 900000 }
        - { node: "h:9003", uptime_seconds: 900000 }
        - { node: "h:9004", uptime_seconds: 900000 }
        - { node: "h:9005", uptime_seconds: 900000 }
        - { node: "h:9006", uptime_seconds: 900000 }
    expect: [{ node: "h:9001", uptime_seconds: 600, typical_seconds: 900000 }]
  - name: a rolling restart, or a new cluster
    given:
      node:
        - { node: "h:9001", uptime_seconds: 600 }
        - { node: "h:9002", uptime_seconds: 900 }
        - { node: "h:9003", uptime_seconds: 900000 }
        - { node: "h:9004", uptime_seconds: 900000 }
        - { node: "h:9005", uptime_seconds: 900000 }
        - { node: "h:9006", state: refused }
    expect: []
  - name: all were started recently
    given:
      node:
        - { node: "h:9001", uptime_seconds: 600 }
        - { node: "h:9002", uptime_seconds: 900 }
        - { node: "h:9003", uptime_seconds: 900 }
    expect: []
  - name: the whole cluster was set up two hours ago, and one node was added later
    given:
      node:
        - { node: "h:1", uptime_seconds: 600 }
        - { node: "h:2", uptime_seconds: 7200 }
        - { node: "h:3", uptime_seconds: 7200 }
        - { node: "h:4", uptime_seconds: 7200 }
    expect: []
