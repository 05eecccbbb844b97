tests:
  - name: three syncs, each aborted, and errors that do not explain it
    given:
      resync:
        - { replica: b, replica_port: 7002, master: "a:7001", answer: full, offset: 1000000, frame: 1, stream: 1,
            transfer_finished: 0, closed_by_master: 1 }
        - { replica: b, replica_port: 7002, master: "a:7001", answer: full, offset: 2500000, frame: 2, stream: 2,
            closed_by_master: 1 }
        - { replica: b, replica_port: 7002, master: "a:7001", answer: full, offset: 4500000, frame: 3, stream: 3 }
      traffic_error: [{ node: "a:7001", code: WRONGTYPE }, { node: "f:7001", code: MISCONF }]
    expect: [{ replica: "b:7002", master: "a:7001", count: 2, written: 1500000, most: 2000000, amount: small }]
  - name: little was written, the replica ended it, they were whole, a disk that is full
    given:
      resync:
        - { replica: b, replica_port: 7002, master: "a:7001", answer: full, offset: 1000000, frame: 1,
            closed_by_master: 1 }
        - { replica: b, replica_port: 7002, master: "a:7001", answer: full, offset: 1000100, frame: 2,
            closed_by_master: 1 }
        - { replica: b, replica_port: 7002, master: "a:7001", answer: full, offset: 1000200, frame: 3 }
        - { replica: c, replica_port: 7002, master: "a:7001", answer: full, offset: 1000000, frame: 1,
            closed_by_master: 0 }
        - { replica: c, replica_port: 7002, master: "a:7001", answer: full, offset: 3000000, frame: 2,
            closed_by_master: 0 }
        - { replica: c, replica_port: 7002, master: "a:7001", answer: full, offset: 5000000, frame: 3 }
        - { replica: d, replica_port: 7002, master: "a:7001", answer: full, offset: 1000000, frame: 1,
            closed_by_master: 1, transfer_finished: 1 }
        - { replica: d, replica_port: 7002, master: "a:7001", answer: full, offset: 3000000, frame: 2,
            closed_by_master: 1, transfer_finished: 1 }
        - { replica: d, replica_port: 7002, master: "a:7001", answer: full, offset: 5000000, frame: 3 }
        - { replica: e, replica_port: 7002, master: "f:7001", answer: full, offset: 1000000, frame: 1,
            closed_by_master: 1 }
        - { replica: e, replica_port: 7002, master: "f:7001", answer: full, offset: 3000000, frame: 2,
            closed_by_master: 1 }
        - { replica: e, replica_port: 7002, master: "f:7001", answer: full, offset: 5000000, frame: 3 }
      traffic_error: [{ client: i, node: "f:7001", command: SET, code: MISCONF, count: 3 }]
    expect: []
