tests:
  - name: in a capture, complete, still running, a gap, one direction
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, transfer_finished: 1, transfer_seen: 5000,
            frame: 9, stream: 1 }
        - { replica: d, replica_port: 7005, master: "a:7001", answer: full, transfer_seen: 5000, frame: 9, stream: 2 }
        - { replica: d, replica_port: 7006, master: "a:7001", answer: full, transfer_finished: 0, transfer_seen: 5000,
            frame: 9, stream: 3 }
        - { replica: d, replica_port: 7007, master: "a:7001", answer: full, transfer_finished: 0, transfer_seen: 5000,
            frame: 9, stream: 4 }
        - { replica: d, replica_port: 7008, master: "a:7001", answer: partial, transfer_finished: 0, transfer_seen: 0,
            frame: 9, stream: 1 }
      flow:
        - { stream: 1, holes: 0, one_sided: 0 }
        - { stream: 2, holes: 0, one_sided: 0 }
        - { stream: 3, holes: 1, one_sided: 0 }
        - { stream: 4, holes: 0, one_sided: 1 }
    expect: []
