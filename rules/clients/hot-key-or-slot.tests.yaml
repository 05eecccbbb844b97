tests:
  - name: a server outside of clusters
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 800, writes: 100 },
        { node: "h:2", slot: 10, reads: 100, writes: 0 }]
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: CLUSTER SLOTS, replies: 1, errors: 1, last_s: 0.5 }
        - { client: 10.0.0.9, node: "h:1", command: GET, replies: 9, errors: 0, last_s: 0.5 }
      flow: [{ server: "h:1", kind: resp }]
    parameters: { slots: 2 }
    expect: []
  - name: fifty requests a second
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 800, writes: 100 },
        { node: "h:2", slot: 10, reads: 100, writes: 0 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: CLUSTER SLOTS, replies: 1, errors: 0, last_s: 10.0 }]
    parameters: { slots: 2 }
    expect: []
  - name: the bus shows the cluster
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 800, writes: 100 },
        { node: "h:2", slot: 10, reads: 100, writes: 0 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: GET, replies: 9, errors: 0, last_s: 0.5 }]
      flow: [{ server: "10.0.0.1:17001", kind: bus }]
    parameters: { slots: 2 }
    expect: [{ slot: 5, percent: 90 }]
  - name: a redirect shows it
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 800, writes: 100 },
        { node: "h:2", slot: 10, reads: 100, writes: 0 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: GET, replies: 9, errors: 0, last_s: 0.5 }]
      redirect: [{ client: 10.0.0.9, node: "h:1" }]
    parameters: { slots: 2 }
    expect: [{ slot: 5, percent: 90 }]
  - name: a master and its replica serve a hot slot, and another master is busy with many
    given:
      slot_stat: [{ node: "h:1", slot: 42, cpu_us: 900000 }, { node: "h:4", slot: 42, cpu_us: 900000 },
        { node: "h:2", slot: 7, cpu_us: 1000 }]
      info:
        - { node: "h:1", field: eventloop_duration_cmd_sum, value: "1000000" }
        - { node: "h:4", field: eventloop_duration_cmd_sum, value: "1000000" }
        - { node: "h:2", field: eventloop_duration_cmd_sum, value: "1500000" }
      node:
        - { node: "h:1", role: master, slots_owned: 99, uptime_seconds: 5 }
        - { node: "h:4", role: replica, slots_owned: 99, uptime_seconds: 5 }
        - { node: "h:2", role: master, slots_owned: 99, uptime_seconds: 5 }
    expect: [{ node: "h:1", percent: 90 }]
  - name: the slots have taken more time since INFO was read
    given:
      slot_stat: [{ node: "h:1", slot: 42, cpu_us: 900000 }, { node: "h:1", slot: 7, cpu_us: 100000 }]
      info:
        - { node: "h:1", field: eventloop_duration_sum, value: "1500000" }
        - { node: "h:1", field: eventloop_duration_cmd_sum, value: "800000" }
      node: [{ node: "h:1", role: master, slots_owned: 99, uptime_seconds: 5 }]
    expect: [{ slot: 42, percent: 90 }]
