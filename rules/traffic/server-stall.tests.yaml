tests:
  - name: one slow request; the late pongs and the CLUSTERDOWN belong to another node or another time
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: GET, ms: 1500, ended_s: 5, request_frame: 10, reply_frame: 90 }
        - { node: "h:2", stream: 1, command: GET, ms: 1500, ended_s: 5, request_frame: 11, reply_frame: 400 }
      bus_lag: [{ node: "h:1", max_ms: 1200, max_frame: 900 }, { node: "h:3", max_ms: 1200, max_frame: 91 }]
      traffic_error: [{ node: "h:3", code: CLUSTERDOWN, first_frame: 2000 }]
    expect: []
  - name: a slow request ends together with a short one, a PSYNC and a truncated request
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: GET, ms: 1500, ended_s: 5 }
        - { node: "h:1", stream: 1, command: SET, ms: 200, ended_s: 5 }
        - { node: "h:1", stream: 2, command: PSYNC, ms: 5000, ended_s: 5 }
        - { node: "h:1", stream: 3, command: (unknown), ms: 5000, ended_s: 5 }
    expect: []
  - name: KEYS is slow by itself while the cluster goes down
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: KEYS, ms: 3985, ended_s: 5, request_frame: 10, reply_frame: 90 }
      traffic_error: [{ node: "h:2", code: CLUSTERDOWN, first_frame: 60 }]
    expect: []
