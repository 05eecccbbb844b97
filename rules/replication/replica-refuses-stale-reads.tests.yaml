tests:
  - name: the link is down
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, down_seconds: 60 }]
      config: [{ node: "h:9004", name: replica-serve-stale-data, value: "no", origin: live }]
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: the link is up
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: up }]
      config: [{ node: "h:9004", name: replica-serve-stale-data, value: "no", origin: live }]
    expect: []
  - name: it serves what it has, unlike its file and another replica
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      config:
        - { node: "h:9004", name: replica-serve-stale-data, value: "yes", origin: live }
        - { node: "h:9004", name: replica-serve-stale-data, value: "no", origin: /4.conf }
        - { node: "h:9005", name: replica-serve-stale-data, value: "no", origin: live }
    expect: []
  - name: in a capture, the link is down
    given:
      traffic_error:
        - { client: app, node: "r:1", command: GET, code: MASTERDOWN, count: 3, first_frame: 5 }
        - { client: app, node: "r:2", command: GET, code: CLUSTERDOWN, count: 3, first_frame: 5 }
    expect: [{ case: capture, replica: "r:1", count: 3, clients: 1 }]
  - name: in a capture, only a first sync that completes in time excuses the errors
    given:
      traffic_error:
        - { node: "new:1", code: MASTERDOWN, count: 3, seconds: 2.0, last_frame: 9 }
        - { node: "aborted:1", code: MASTERDOWN, count: 3, seconds: 2.0, last_frame: 9 }
        - { node: "resumed:1", code: MASTERDOWN, count: 3, seconds: 2.0, last_frame: 9 }
        - { node: "late:1", code: MASTERDOWN, count: 3, seconds: 2.0, last_frame: 9 }
        - { node: "slow:1", code: MASTERDOWN, count: 3, seconds: 30.0, last_frame: 9 }
      resync:
        - { replica: new, replica_port: 1, answer: full, transfer_finished: 1, frame: 9 }
        - { replica: aborted, replica_port: 1, answer: full, transfer_finished: 0, frame: 9 }
        - { replica: resumed, replica_port: 1, answer: partial, transfer_finished: 1, frame: 9 }
        - { replica: late, replica_port: 1, answer: full, transfer_finished: 1, frame: 10 }
        - { replica: slow, replica_port: 1, answer: full, transfer_finished: 1, frame: 9 }
    expect: [{ replica: "aborted:1" }, { replica: "late:1" }, { replica: "resumed:1" }, { replica: "slow:1" }]
  - name: truncated packets may hide a first sync, which explains only a short run of errors
    given:
      traffic_error:
        - { node: "a:1", code: MASTERDOWN, count: 6, seconds: 2 }
        - { node: "a:2", code: MASTERDOWN, count: 6, seconds: 60 }
        - { node: "b:1", code: MASTERDOWN, count: 6, seconds: 2 }
      flow: [{ client_host: a, cut_packets: 9 }, { client_host: b, cut_packets: 0 }]
    expect: [{ replica: "a:2" }, { replica: "b:1" }]
