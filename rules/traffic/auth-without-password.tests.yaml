tests:
  - name: a node that lost its password
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", reason: "AUTH <password> called without any password configured",
            count: 3, first_frame: 9 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", reason: "Client sent AUTH, but no password is set", count: 1,
            first_frame: 8 }
    expect: [{ client: 10.0.0.9, count: 3 }, { client: 10.0.0.8, count: 1 }]
  - name: other errors
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", reason: wrong number of arguments, count: 3 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", count: 3 }
    expect: []
