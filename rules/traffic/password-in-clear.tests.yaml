tests:
  - name: across the network
    given:
      clear_password:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: AUTH, count: 3, first_frame: 9, loopback: 0 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: HELLO, count: 1, first_frame: 4, loopback: 0 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", count: 4, first_frame: 4 }]
  - name: inside one host
    given: { clear_password: [{ client: 127.0.0.1, node: "127.0.0.1:7001", command: AUTH, count: 3, loopback: 1 }] }
    expect: []
