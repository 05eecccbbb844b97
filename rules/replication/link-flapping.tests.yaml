tests:
  - name: every three seconds
    given:
      replication: [{ node: "h:1", role: master, replicas: 1 }]
      counter: [{ node: "h:1", name: syncs, recent: 21 }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
    expect: [{ node: "h:1", times: 21 }]
  - name: no replica is attached at the moment, and the syncs continue on one of two masters
    given:
      replication: [{ node: "h:1", role: master, replicas: 0 }, { node: "g:1", role: master, replicas: 0 }]
      counter:
        - { node: "h:1", name: syncs, trend: growing, recent: 21 }
        - { node: "g:1", name: syncs, trend: recent, recent: 21 }
      node: [{ node: "h:1", uptime_seconds: 60 }, { node: "g:1", uptime_seconds: 60 }]
    expect: [{ node: "h:1" }]
  - name: once for each replica
    given:
      replication: [{ node: "h:1", role: master, replicas: 2 }]
      counter: [{ node: "h:1", name: syncs, recent: 2 }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
    expect: []
  - name: many in a year
    given:
      replication: [{ node: "h:1", role: master, replicas: 1 }]
      counter: [{ node: "h:1", name: syncs, total: 201, trend: past, recent: 0 }]
      node: [{ node: "h:1", uptime_seconds: 31000000 }]
    expect: []
  - name: in a capture, three times
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 9, offset: 100,
            closed_by_master: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 19, offset: 110,
            closed_by_master: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 29, offset: 120 }
    expect:
      - { case: capture, replica: "d:7004", count: 3, moved: 20, by_master: 2, first_frame: 9, last_frame: 29,
          why: master }
  - name: it follows the same master after each of three failovers
    given:
      resync:
        - { replica: r, master: "h:1", answer: partial, asked_replid: a, replid: b }
        - { replica: r, master: "h:1", answer: partial, asked_replid: c, replid: d }
        - { replica: r, master: "h:1", answer: partial, asked_replid: e, replid: f }
    expect: []
  - name: each replica syncs after each requested failover
    given:
      replication: [{ node: "h:1", role: master, replicas: 2 }]
      counter: [{ node: "h:1", name: syncs, recent: 14 }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
      maintenance: [{ node: "h:1", failovers: 6 }, { node: "h:2", failovers: 0 }]
    expect: []
  - name: in a capture, one replica times out on an idle master, another loses its link under load
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 9, offset: 100,
            closed_by_master: 0 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 19, offset: 114,
            closed_by_master: 0 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 29, offset: 128 }
        - { replica: e, replica_port: 7005, master: "b:7001", answer: partial, frame: 9, offset: 100,
            closed_by_master: 0 }
        - { replica: e, replica_port: 7005, master: "b:7001", answer: partial, frame: 19, offset: 90000,
            closed_by_master: 0 }
        - { replica: e, replica_port: 7005, master: "b:7001", answer: partial, frame: 29, offset: 190000 }
    expect: [{ replica: "d:7004", why: timeout }, { replica: "e:7005", why: network }]
  - name: in a capture, twice, by two replicas, full ones
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 9, offset: 100 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: partial, frame: 19, offset: 110 }
        - { replica: d, replica_port: 7005, master: "a:7001", answer: partial, frame: 29, offset: 120 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, frame: 39, offset: 120 }
        - { replica: d, replica_port: 7004, master: "b:7001", answer: partial, frame: 49, offset: 120 }
    expect: []
  - name: former masters keep their counters, and only the master's log since its start is quoted
    given:
      replication:
        - { node: "h:1", role: master, replicas: 1 }
        - { node: "h:2", role: slave, replicas: 1 }
        - { node: "h:3", role: master, replicas: 0 }
        - { node: "h:4", role: master, replicas: 1 }
      counter:
        - { node: "h:1", name: syncs, recent: 21 }
        - { node: "h:2", name: syncs, recent: 21 }
        - { node: "h:3", name: syncs, recent: 21 }
        - { node: "h:4", name: syncs, recent: 1 }
      node:
        - { node: "h:1", uptime_seconds: 60 }
        - { node: "h:2", uptime_seconds: 60 }
        - { node: "h:3", uptime_seconds: 60 }
        - { node: "h:4", uptime_seconds: 60 }
      log_event:
        - { node: "h:1", kind: replica-link-lost, since_start: 1, text: Connection with replica lost }
        - { node: "h:1", kind: replica-buffer-overflow, since_start: 0, text: Client closed }
        - { node: "h:1", kind: full-sync, since_start: 1, text: BGSAVE for SYNC }
        - { node: "h:2", kind: replica-buffer-overflow, since_start: 1, text: Client closed }
    expect: [{ node: "h:1", text: Connection with replica lost }]
  - name: a master's log shows that one replica keeps disconnecting
    given:
      timeline:
        - &lost { node: m, kind: link-lost, role: master, peer: "h:2", file: /l, age_seconds: 9 }
        - *lost
        - *lost
        - *lost
        - *lost
        - { node: m, kind: link-lost, role: master, peer: "h:3", file: /l, age_seconds: 9 }
    expect: [{ case: logged, replica: "h:2", times: 5 }]
