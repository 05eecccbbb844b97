tests:
  - name: in a capture, a new replica, a new master, one that resumes
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, asked_replid: "?", asked_offset: -1,
            replid: abc, offset: 90100, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, asked_replid: abd, asked_offset: 100,
            replid: abc, offset: 90100, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, asked_replid: abc, asked_offset: 100,
            replid: abc, offset: 100, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, asked_replid: abc, asked_offset: -1,
            replid: abc, offset: 100, frame: 9, stream: 1 }
    expect: []
  - name: on a young master only recent refusals in its own log count
    given:
      replication:
        - { node: "h:1", role: master, replicas: 1, backlog_bytes: 1048576, offset: 720000000 }
        - { node: "g:1", role: master, replicas: 1, backlog_bytes: 1048576, offset: 720000000 }
        - { node: "h:2", role: slave, replicas: 1, backlog_bytes: 16384, offset: 720000000 }
      process:
        - { node: "h:1", uptime_seconds: 60 }
        - { node: "g:1", uptime_seconds: 900 }
        - { node: "h:2", uptime_seconds: 60 }
      activity: [{ node: "h:1", partial_syncs_refused: 3 }, { node: "g:1", partial_syncs_refused: 3 }]
      log_event:
        - { node: "h:1", kind: backlog-too-short, age_seconds: 5, recent_count: 3, since_start: 1 }
        - { node: "g:1", kind: backlog-too-short, age_seconds: 800, recent_count: 3, since_start: 1 }
        - { node: "g:1", kind: full-sync, age_seconds: 5, recent_count: 3, since_start: 1 }
    expect: [{ node: "h:1" }]
