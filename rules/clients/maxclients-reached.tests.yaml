tests:
  - name: "needs l.node = n.node (one finding)"
    given:
      node: [{ node: "h:9001", state: "answered" }]
      client_load: [{ node: "h:9099", connected: 10000, limit_clients: 10000 }]
      rate: [{ node: "h:9001", name: "rejected_connections", difference: 3.0, per_second: 90.0, window_ms: 30 }]
    expect: [{ node: "h:9001", connected: null, limit_clients: null }]
  - name: "needs r.node = n.node"
    given:
      node: [{ node: "h:9002", state: "answered" }]
      client_load: [{ node: "h:9001", connected: 10000, limit_clients: 10000 }]
      rate: [{ node: "h:9001", name: "rejected_connections", difference: 3.0, per_second: 90.0, window_ms: 30 }]
    expect: []
  - name: "needs r.name = 'rejected_connections'"
    given:
      node: [{ node: "h:9001", state: "answered" }]
      client_load: [{ node: "h:9001", connected: 10000, limit_clients: 10000 }]
      rate: [{ node: "h:9001", name: "other", difference: 3.0, per_second: 90.0, window_ms: 30 }]
    expect: []
  - name: "needs c.node = n.node (one finding)"
    given:
      node:
        - { node: "h:9001", state: "max_clients", detail: "ERR max number of clients + cluster connections reached" }
      config: [{ node: " while this scan looked)", name: "maxclients", value: "max_clients", origin: "live" }]
    expect: [{ node: "h:9001", limit_clients: null }]
  - name: "needs c.origin = 'live' (one finding)"
    given:
      node:
        - { node: "h:9001", state: "max_clients", detail: "ERR max number of clients + cluster connections reached" }
      config:
        - { node: "h:9001", name: "maxclients", value: "refuses new connections, this scan too", origin: "rejected_connections" }
    expect: [{ node: "h:9001", limit_clients: null }]
  - name: "needs c.name = 'maxclients' (one finding)"
    given:
      node:
        - { node: "h:9001", state: "max_clients", detail: "ERR max number of clients + cluster connections reached" }
      config:
        - { node: "h:9002", name: "rejected_connections", value: "max_clients", origin: "rejected_connections" }
        - { node: "h:9001", value: "maxclients", origin: "live" }
    expect: [{ node: "h:9001", limit_clients: null }]
  - name: one is nearly full and has refused clients, the other has recovered
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      client_load: [{ node: "h:1", connected: 280, bus_connections: 10, limit_clients: 300 }, { node: "h:2", connected: 9, limit_clients: 300 }]
      activity: [{ node: "h:1", rejected_connections: 31 }, { node: "h:2", rejected_connections: 31 }]
    expect: [{ node: "h:1", how: has refused clients }]
