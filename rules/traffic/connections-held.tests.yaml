tests:
  - name: a worker that leaks
    given:
      traffic_login: [{ client: 10.0.0.9, node: "h:1", outcome: too_many_clients, count: 7, first_frame: 100 }]
      flow:
        - { client_host: 10.0.0.7, server: "h:1", first_frame: 1, last_frame: 2 }
        - { client_host: 10.0.0.7, server: "h:1", first_frame: 3, last_frame: 300, closed_by: client }
        - { client_host: 10.0.0.8, server: "h:1", first_frame: 4, last_frame: 300 }
        - { client_host: 10.0.0.8, server: "h:1", first_frame: 4, last_frame: 30, closed_by: client }
        - { client_host: 10.0.0.8, server: "h:1", first_frame: 104, last_frame: 130 }
        - { client_host: 10.0.0.8, server: "h:2", first_frame: 4, last_frame: 130 }
    parameters: { minimum: 2 }
    expect: [{ client: 10.0.0.7, count: 2, total: 3, refusals: 7, frame: 1 }]
  - name: half of them, few, a node with room
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "h:1", outcome: too_many_clients, count: 7, first_frame: 100 }
        - { client: 10.0.0.9, node: "h:2", outcome: no_password, count: 7, first_frame: 100 }
      flow:
        - { client_host: 10.0.0.7, server: "h:1", first_frame: 1, last_frame: 2 }
        - { client_host: 10.0.0.8, server: "h:1", first_frame: 3, last_frame: 4 }
        - { client_host: 10.0.0.8, server: "h:2", first_frame: 3, last_frame: 4 }
    parameters: { minimum: 1 }
    expect: []
  - name: a common pool
    given:
      traffic_login: [{ client: 10.0.0.9, node: "h:1", outcome: too_many_clients, count: 7, first_frame: 100 }]
      flow: [{ client_host: 10.0.0.7, server: "h:1", first_frame: 1, last_frame: 2 }]
    expect: []
