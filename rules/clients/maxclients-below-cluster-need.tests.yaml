tests:
  - name: eleven places, ten for the bus and one for a replica
    given:
      node: [{ node: "h:9001", known_nodes: 6 }]
      config: [{ node: "h:9001", name: maxclients, value: "11", origin: live }]
      replication: [{ node: "h:9001", replicas: 1 }]
    expect: [{ node: "h:9001", max_clients: 11, bus_connections: 10, replicas: 1, places: 0 }]
  - name: as delivered, just enough, alone
    given:
      node: [{ node: "h:9001", known_nodes: 6 }, { node: "h:9002", known_nodes: 6 }, { node: "h:9003", known_nodes: 1 }]
      config:
        - { node: "h:9001", name: maxclients, value: "10000", origin: live }
        - { node: "h:9002", name: maxclients, value: "14", origin: live }
        - { node: "h:9003", name: maxclients, value: "4", origin: live }
        - { node: "h:9001", name: maxclients, value: "1", origin: "/c/redis.conf" }
      replication: [{ node: "h:9002", replicas: 1 }]
    expect: []
