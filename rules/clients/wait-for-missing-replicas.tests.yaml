tests:
  - name: one client hangs in WAIT, another has been idle since its WAIT returned
    given:
      client:
        - { node: "h:2", command: wait, flags: b, idle_seconds: 9 }
        - { node: "h:2", command: wait, flags: "N", idle_seconds: 90 }
      replication: [{ node: "h:1", replicas: 2 }, { node: "h:2", replicas: 0 }]
    expect: [{ clients: 1, replicas: 0 }]
