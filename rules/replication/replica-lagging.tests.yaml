tests:
  - name: silent for half a minute
    given:
      attached_replica:
        - { node: "h:9001", replica: "h:9004", state: online, member: 1, lag_seconds: 30, lag_bytes: 500 }
    expect: [{ replica: "h:9004", master: "h:9001", lag_seconds: 30 }]
  - name: far behind
    given:
      attached_replica:
        - { node: "h:9001", replica: "h:9004", state: online, member: 1, lag_seconds: 1, lag_bytes: 90000000 }
    expect: [{ replica: "h:9004" }]
  - name: a full sync
    given:
      attached_replica:
        - { node: "h:9001", replica: "h:9004", state: send_bulk, member: 1, lag_seconds: 30, lag_bytes: 90000000 }
    expect: []
  - name: as usual
    given:
      attached_replica:
        - { node: "h:9001", replica: "h:9004", state: online, member: 1, lag_seconds: 1, lag_bytes: 500 }
    expect: []
  - name: a replica that is not a member
    given:
      attached_replica:
        - { node: "h:9001", replica: "x:9004", state: online, member: 0, lag_seconds: 30, lag_bytes: 500 }
    expect: []
  - name: in a capture, it stopped six seconds before the end
    given:
      resync:
        - { replica: b, replica_port: 7002, master: "a:7001", answer: full, acks: 9, ack_seconds: 15.0,
            silent_seconds: 6.0, stream: 1 }
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 15.0, last_frame: 90 }]
    expect: [{ case: silent, replica: "b:7002", acks: 9 }]
  - name: in a capture, two megabytes
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, lag_last_bytes: 2000000,
            lag_max_bytes: 3000000, acks: 5, stream: 1 }
    expect: [{ case: capture, replica: "d:7004", master: "a:7001", bytes: 2000000, most: 3000000 }]
  - name: in a capture, two in fourteen seconds
    given:
      resync: [{ replica: d, replica_port: 7004, master: "a:7001", answer: unknown, acks: 2, stream: 1 }]
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }]
    expect: [{ replica: "d:7004", master: "a:7001", acks: 2, seconds: 14 }]
  - name: in a capture, healthy, too short, one direction, a gap, still syncing, refused
    given:
      resync:
        - { replica: d, replica_port: 1, master: "a:7001", answer: full, acks: 5, ack_seconds: 15.0, stream: 1 }
        - { replica: d, replica_port: 2, master: "a:7001", answer: full, acks: 2, ack_seconds: 9.5, stream: 2 }
        - { replica: d, replica_port: 3, master: "a:7001", answer: full, acks: 2, ack_seconds: 14.0, stream: 3 }
        - { replica: d, replica_port: 4, master: "a:7001", answer: full, acks: 2, ack_seconds: 14.0, stream: 4 }
        - { replica: d, replica_port: 5, master: "a:7001", answer: full, transfer_finished: 0, acks: 2,
            ack_seconds: 14.0, stream: 5 }
        - { replica: d, replica_port: 6, master: "a:7001", answer: refused, acks: 0, stream: 5 }
      flow:
        - { stream: 1, one_sided: 0, holes: 0, seconds: 15.0, last_frame: 90 }
        - { stream: 2, one_sided: 0, holes: 0, seconds: 9.5, last_frame: 90 }
        - { stream: 3, one_sided: 1, holes: 0, seconds: 14.0, last_frame: 90 }
        - { stream: 4, one_sided: 0, holes: 1, seconds: 14.0, last_frame: 90 }
        - { stream: 5, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }
    expect: []
  - name: in a capture, it took long to load its RDB, and acknowledges since
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, transfer_finished: 1, acks: 3,
            ack_seconds: 2.0, stream: 1 }
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 60.0, last_frame: 90 }]
    expect: []
  - name: in a capture, slots that move
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: slots, acks: 2, ack_seconds: 14.0, stream: 1 }
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }]
    expect: []
  - name: in a capture, caught up, unknown, one ACK only
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, lag_last_bytes: 1000,
            lag_max_bytes: 3000000, acks: 5, stream: 1 }
        - { replica: d, replica_port: 7005, master: "a:7001", answer: unknown, acks: 5, stream: 1 }
        - { replica: d, replica_port: 7006, master: "a:7001", answer: full, lag_last_bytes: 2000000,
            lag_max_bytes: 3000000, acks: 1, stream: 1 }
    expect: []
  - name: a replica is loading the data of a full sync
    given:
      attached_replica:
        - { node: "h:1", replica: "h:2", state: online, member: 1, offset: 0, lag_seconds: 0, lag_bytes: 900000000 }
    expect: []
