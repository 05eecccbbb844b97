tests:
  - name: twelve seconds, twice
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, wait_seconds: 12.5, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: sync, wait_seconds: 10.0, frame: 19, stream: 2 }
    expect: [{ replica: "d:7004", master: "a:7001", seconds: 12, count: 2, frame: 9 }]
  - name: the usual delay, no file, not known
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, wait_seconds: 5.6, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7005, master: "a:7001", answer: partial, wait_seconds: 12.5, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7006, master: "a:7001", answer: full, frame: 9, stream: 1 }
    expect: []
