tests:
  - name: forgotten in a terminal
    given:
      client: [{ node: "h:9001", client_id: 7, kind: monitor, host: 10.0.0.9, age_seconds: 90000, output_bytes: 0 }]
    expect: [{ node: "h:9001", monitors: 1, client_id: 7, client_host: 10.0.0.9 }]
  - name: ordinary clients
    given: { client: [{ node: "h:9001", client_id: 7, kind: normal, host: 10.0.0.9, age_seconds: 90000 }] }
    expect: []
