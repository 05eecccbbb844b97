tests:
  - name: the marker holds the original values
    given:
      config: [{ node: "h:1", name: min-replicas-max-lag, value: "1770100010", origin: live }]
    expect: [{ node: "h:1", replicas: 1, lag: 10 }]
  - name: other values, and a file that the server no longer runs with
    given:
      config:
        - { node: "h:1", name: min-replicas-max-lag, value: "177", origin: live }
        - { node: "h:2", name: min-replicas-max-lag, value: "2147483647", origin: live }
        - { node: "h:2", name: repl-backlog-size, value: "1770000010", origin: live }
        - { node: "h:2", name: min-replicas-max-lag, value: "1770000010", origin: /h.conf }
    expect: []
