tests:
  - name: 400 GETs over a path of 5 ms
    given:
      flow:
        - { client_host: c, server: "a:1", run_command: GET, run_requests: 400, run_seconds: 3.3, run_frame: 9,
            round_trip_ms: 5.2, stream: 0 }
    expect: [{ client: c, command: GET, requests: 400, ms: 3300 }]
  - name: a client that pauses between requests, a short run, and a loop on loopback
    given:
      flow:
        - { client_host: c, server: "a:1", run_command: GET, run_requests: 400, run_seconds: 40.0, round_trip_ms: 5.2 }
        - { client_host: d, server: "a:1", run_command: GET, run_requests: 60, run_seconds: 0.4, round_trip_ms: 5.2 }
        - { client_host: e, server: "a:1", run_command: GET, run_requests: 9000, run_seconds: 0.5, round_trip_ms: 0.04 }
    expect: []
