tests:
  - name: sixteen kilobytes
    given:
      replication: [{ node: "h:9001", role: master, replicas: 1, backlog_bytes: 16384, offset: 1000 }]
      process: [{ node: "h:9001", uptime_seconds: 60 }]
    expect: [{ node: "h:9001", wanted: 1048576 }]
  - name: ten seconds of writes on an old master, and replicas came too late
    given:
      replication: [{ node: "h:9001", role: master, replicas: 2, backlog_bytes: 1048576 }]
      process: [{ node: "h:9001", uptime_seconds: 9000000 }]
      activity: [{ node: "h:9001", partial_syncs_refused: 3 }]
      memory: [{ node: "h:9001", dataset_bytes: 900000000 }]
      rate:
        - { node: "h:9001", name: total_net_input_bytes, per_second: 900000.0 }
        - { node: "h:9001", name: master_repl_offset, per_second: 102400.0 }
    expect: [{ node: "h:9001", rate: 102400, wanted: 12288000 }]
  - name: nobody came too late, the backlog holds a minute, or the dataset is small
    given:
      replication:
        - { node: "h:1", role: master, replicas: 1, backlog_bytes: 1048576 }
        - { node: "h:2", role: master, replicas: 1, backlog_bytes: 8388608 }
        - { node: "h:3", role: master, replicas: 1, backlog_bytes: 1048576 }
      process:
        - { node: "h:1", uptime_seconds: 7200 }
        - { node: "h:2", uptime_seconds: 7200 }
        - { node: "h:3", uptime_seconds: 7200 }
      activity:
        - { node: "h:1", partial_syncs_refused: 0 }
        - { node: "h:2", partial_syncs_refused: 3 }
        - { node: "h:3", partial_syncs_refused: 3 }
      memory:
        - { node: "h:1", dataset_bytes: 900000000 }
        - { node: "h:2", dataset_bytes: 900000000 }
        - { node: "h:3", dataset_bytes: 5000000 }
      rate:
        - { node: "h:1", name: master_repl_offset, per_second: 102400.0 }
        - { node: "h:2", name: master_repl_offset, per_second: 102400.0 }
        - { node: "h:3", name: master_repl_offset, per_second: 102400.0 }
    expect: []
  - name: neither a full sync of an idle master nor a burst of writes inflates the backlog
    given:
      replication:
        - { node: "h:1", role: master, replicas: 1, backlog_bytes: 16384, offset: 720000000 }
        - { node: "h:2", role: master, replicas: 1, backlog_bytes: 16384, offset: 840000000 }
      process: [{ node: "h:1", uptime_seconds: 30 }, { node: "h:2", uptime_seconds: 30 }]
      memory: [{ node: "h:1", dataset_bytes: 900000000 }, { node: "h:2", dataset_bytes: 90000000 }]
      rate:
        - { node: "h:1", name: master_repl_offset, per_second: 512.0 }
        - { node: "h:1", name: total_net_output_bytes, per_second: 90000000.0 }
        - { node: "h:2", name: master_repl_offset, per_second: 51200000.0 }
    expect: [{ node: "h:1", rate: 512, wanted: 1048576 }, { node: "h:2", wanted: 9000000 }]
  - name: nobody replicates
    given:
      replication: [{ node: "h:9001", role: master, replicas: 0, backlog_bytes: 16384, offset: 1000 }]
      process: [{ node: "h:9001", uptime_seconds: 60 }]
    expect: []
  - name: in a capture, the same history
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, asked_replid: abc, asked_offset: 100,
            replid: abc, offset: 90100, frame: 9, stream: 1 }
    expect: [{ case: capture, replica: "d:7004", node: "a:7001", count: 1, missed: 90000, wanted: 67108864 }]
  - name: stated in pasted text or a log (backlog-too-short)
    given:
      reported_fault:
        - { node: "h:1", kind: backlog-too-short, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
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
  - name: on a young master, a few refusals count only if they are recent and in its own log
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
      memory: [{ node: "h:1", dataset_bytes: 900000000 }, { node: "g:1", dataset_bytes: 900000000 }]
      rate:
        - { node: "h:1", name: master_repl_offset, per_second: 102400.0 }
        - { node: "g:1", name: master_repl_offset, per_second: 102400.0 }
      log_event:
        - { node: "h:1", kind: backlog-too-short, age_seconds: 5, recent_count: 3, since_start: 1 }
        - { node: "g:1", kind: backlog-too-short, age_seconds: 800, recent_count: 3, since_start: 1 }
        - { node: "g:1", kind: full-sync, age_seconds: 5, recent_count: 3, since_start: 1 }
    expect: [{ node: "h:1" }]
  - name: the second scan shows that the input of a master is only reads
    given:
      replication: [{ node: "h:1", role: master, replicas: 1, backlog_bytes: 1048576 }]
      process: [{ node: "h:1", uptime_seconds: 900000 }]
      activity: [{ node: "h:1", partial_syncs_refused: 3 }]
      memory: [{ node: "h:1", dataset_bytes: 900000000 }]
      info: [{ node: "h:1", field: instantaneous_input_kbps, value: "5000.00" }]
      rate: [{ node: "h:1", name: master_repl_offset, per_second: 7.0 }]
    expect: []
  - name: a young master has refused more partial resyncs than its start explains
    given:
      replication: [{ node: "h:1", role: master, replicas: 1, backlog_bytes: 1048576 }]
      process: [{ node: "h:1", uptime_seconds: 600 }]
      activity: [{ node: "h:1", partial_syncs_refused: 4 }]
      memory: [{ node: "h:1", dataset_bytes: 900000000 }]
      info: [{ node: "h:1", field: instantaneous_input_kbps, value: "500.00" }]
    expect: [{ node: "h:1", wanted: 61440000 }]
