tests:
  - name: one is nearly full and has refused clients, the other has recovered
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      client_load:
        - { node: "h:1", connected: 280, bus_connections: 10, limit_clients: 300 }
        - { node: "h:2", connected: 9, limit_clients: 300 }
      activity: [{ node: "h:1", rejected_connections: 31 }, { node: "h:2", rejected_connections: 31 }]
    expect: [{ node: "h:1", how: earlier }]
  - name: >-
      four full nodes: a low limit, a low file limit, a leaking host, and one that has a low limit in its file only
    given:
      node: [{ node: "h:1", state: max_clients }, { node: "h:2", state: max_clients },
        { node: "h:3", state: max_clients }, { node: "h:4", state: max_clients }, { node: "h:5", state: answered }]
      config:
        - { node: "h:1", name: maxclients, value: "100", origin: live }
        - { node: "h:4", name: maxclients, value: "10000", origin: live }
        - { node: "h:4", name: maxclients, value: "50", origin: "/c/redis.conf" }
        - { node: "h:4", name: maxmemory, value: "900000", origin: live }
      log_event: [{ node: "h:2", kind: file-limit, since_start: 1 }, { node: "h:1", kind: file-limit, since_start: 0 },
        { node: "h:1", kind: ready, since_start: 1 }]
      connection_holder: [{ node: "h:3", client_host: app }]
      rate:
        - { node: "h:1", name: rejected_connections, difference: 3 }
        - { node: "h:5", name: expired_keys, difference: 9 }
    expect:
      - { node: "h:1", difference: lower, holder: "" }
      - { node: "h:2", difference: file_limit }
      - { node: "h:3", holder: host }
      - { node: "h:4", difference: "" }
