tests:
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
