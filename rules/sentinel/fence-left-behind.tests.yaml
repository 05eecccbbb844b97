tests:
  - name: the marker holds the original values
    given:
      config: [{ node: "h:1", name: cluster-migration-barrier, value: "1770100021", origin: live }]
    expect: [{ node: "h:1", replicas: 1, barrier: 2, was_disabled: 1 }]
  - name: other values, and a file that the server no longer runs with
    given:
      config:
        - { node: "h:1", name: cluster-migration-barrier, value: "177", origin: live }
        - { node: "h:2", name: cluster-migration-barrier, value: "2147483647", origin: live }
        - { node: "h:2", name: repl-backlog-size, value: "1770000010", origin: live }
        - { node: "h:2", name: cluster-migration-barrier, value: "1770000010", origin: /h.conf }
    expect: []
