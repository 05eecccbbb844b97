tests:
  - name: it answers LOADING
    given: { node: [{ node: "h:9001", state: loading }], server_status: [{ node: "h:9001", loading: 1 }] }
    expect: [{ node: "h:9001" }]
  - name: Sentinels wait for it
    given:
      node: [{ node: "h:1", state: loading }]
      server_status: [{ node: "h:1", loading: 1 }]
      sentinel_master: [{ node: "h:26379", name: main, master: "h:1", down: 0 }]
    expect: [{ node: "h:1", sentinel: "h:26379", name: main }]
  - name: INFO says so
    given:
      node: [{ node: "h:9001", state: answered }]
      server_status: [{ node: "h:9001", loading: 1 }]
      persistence: [{ node: "h:9001", loading: 1, loading_percent: 12.5, loading_eta_seconds: 40 }]
    expect: [{ node: "h:9001", percent: 12.5, eta_seconds: 40 }]
  - name: loaded, or frozen
    given:
      node: [{ node: "h:9001", state: answered }, { node: "h:9002", state: unresponsive }]
      server_status: [{ node: "h:9001", loading: 0 }, { node: "h:9002", loading: 0 }]
    expect: []
  - name: a capture shows LOADING replies
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: LOADING, count: 9, seconds: 2.5,
            first_frame: 5 }
    expect: [{ case: capture, count: 9, clients: 1, seconds: 2 }]
  - name: a moment, a replica's PSYNC, another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: LOADING, count: 9, seconds: 0.5,
            first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", command: PSYNC, code: LOADING, count: 9, seconds: 2.5,
            first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", command: SYNC, code: LOADING, count: 9, seconds: 2.5,
            first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", command: GET, code: BUSY, count: 9, seconds: 2.5, first_frame: 5 }
    expect: []
  - name: the PING of a replica
    given:
      traffic_error:
        - { client: 10.0.0.2, node: "10.0.0.1:7001", command: PING, code: LOADING, count: 2, seconds: 3.0,
            first_frame: 5 }
      resync: [{ replica: 10.0.0.2, replica_port: 7001, master: "10.0.0.1:7001", answer: full, frame: 9 }]
    expect: []
  - name: a client on a replica's host, a PING from elsewhere, and a replica of another master are all refused
    given:
      traffic_error:
        - { client: b, node: "a:1", command: GET, code: LOADING, count: 1, seconds: 3.0 }
        - { client: c, node: "a:1", command: PING, code: LOADING, count: 2, seconds: 3.0 }
        - { client: d, node: "a:1", command: PING, code: LOADING, count: 4, seconds: 3.0 }
      resync: [{ replica: b, master: "a:1" }, { replica: d, master: "e:1" }]
    expect: [{ count: 7 }]
  - name: the Sentinels already count it as down, and watch another master too
    given:
      node: [{ node: "h:1", state: loading }]
      server_status: [{ node: "h:1", loading: 1 }]
      sentinel_master:
        - { node: "s:1", name: shop, master: "h:1", down: 1 }
        - { node: "s:1", name: cart, master: "h:2", down: 0 }
    expect: [{ effect: master, sentinel: null }]
