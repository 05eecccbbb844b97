tests:
  - name: one
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 5000 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 1, age_seconds: 10, text: +switch-master }]
    expect: []
  - name: yesterday
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 5000 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 4, age_seconds: 90000, text: +switch-master }]
    expect: []
  - name: one Sentinel monitors two groups, and only one of them fails over often
    given:
      sentinel_master:
        - { node: "s:1", name: cache, master: "g:1" }
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 5000 }
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      timeline:
        - { node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 10 }
        - { node: "s:1", kind: master-switched, peer: "h:2", age_seconds: 100 }
        - { node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 200 }
        - { node: "s:1", kind: master-switched, peer: "h:2", age_seconds: 900 }
        - { node: "s:1", kind: master-switched, peer: "g:1", age_seconds: 10 }
    expect: [{ master: "h:1", name: main, times: 3, nodes: "s:1", wanted_ms: 30000 }]
  - name: requested failovers do not count
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      timeline: [&switch { node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 10 }, *switch, *switch]
      maintenance: [{ node: "s:1", recent_failovers: 1 }]
    expect: []
  - name: in a capture, the hello messages name a new master
    given:
      traffic_sentinel:
        - { name: m, master: "a:1", config_epoch: 0, first_frame: 1 }
        - { name: m, master: "b:1", config_epoch: 1, first_frame: 50 }
    expect: [{ case: capture, master: "b:1", old: "a:1", proof: announced }]
  - name: in a capture, a Sentinel returns with an old configuration, and another group has another master
    given:
      traffic_sentinel:
        - { name: m, master: "b:1", config_epoch: 1, first_frame: 5 }
        - { name: m, master: "a:1", config_epoch: 0, first_frame: 50 }
        - { name: other, master: "c:1", config_epoch: 0, first_frame: 1 }
    expect: []
  - name: in a capture, a client loses its server, asks Sentinel and writes to another server
    given:
      flow: &lost [{ server: "a:1", last_frame: 21, closed_by: server, said_quit: 0 }]
      traffic_command:
        - &before { client: c, node: "a:1", writes: 1, first_frame: 1, last_frame: 20 }
        - &asks { client: c, node: "s:1", command: SENTINEL MASTERS, first_frame: 30, last_frame: 40 }
        - &after { client: c, node: "b:1", writes: 1, replies: 9, errors: 0, first_frame: 50, last_frame: 90 }
    expect: [{ case: capture, master: "b:1", old: "a:1", proof: inferred }]
  - name: in a capture, the client wrote to both servers all along
    given:
      flow: *lost
      traffic_command: [*before, *asks, *after, { client: c, node: "b:1", writes: 1, first_frame: 2, last_frame: 9 }]
    expect: []
