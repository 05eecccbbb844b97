tests:
  - name: more than a quarter of the places, from one host
    given:
      client:
        - { node: "h:9001", kind: normal, host: 10.0.0.9, idle_seconds: 7200 }
        - { node: "h:9001", kind: normal, host: 10.0.0.9, idle_seconds: 9200 }
        - { node: "h:9001", kind: normal, host: 10.0.0.8, idle_seconds: 1 }
      client_load: [{ node: "h:9001", limit_clients: 7 }]
    expect: [{ node: "h:9001", idle: 2, clients: 3, longest_seconds: 9200, client_host: 10.0.0.9 }]
  - name: a pool that is kept warm, one in use, subscribers
    given:
      client:
        - { node: "h:9001", kind: normal, host: 10.0.0.9, idle_seconds: 7200 }
        - { node: "h:9001", kind: normal, host: 10.0.0.9, idle_seconds: 7200 }
        - { node: "h:9002", kind: normal, host: 10.0.0.9, idle_seconds: 7200 }
        - { node: "h:9002", kind: normal, host: 10.0.0.9, idle_seconds: 1 }
        - { node: "h:9003", kind: pubsub, host: 10.0.0.9, idle_seconds: 7200 }
      client_load: [{ node: "h:9001", limit_clients: 10000 }, { node: "h:9002", limit_clients: 3 },
        { node: "h:9003", limit_clients: 1 }]
    expect: []
  - name: workers that wait in BLPOP without a timeout
    given:
      client: [{ node: "h:1", kind: normal, flags: b, command: blpop, idle_seconds: 7200 }]
      client_load: [{ node: "h:1", limit_clients: 3 }]
    expect: []
