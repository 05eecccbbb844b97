tests:
  - name: one slot of many
    given:
      slot_stat:
        - { node: "h:9001", slot: 42, keys: 3, cpu_us: 900000000 }
        - { node: "h:9001", slot: 43, keys: 3, cpu_us: 10 }
      info: [{ node: "h:9001", field: eventloop_duration_cmd_sum, value: "1000000000" }]
      node: [{ node: "h:9001", role: master, slots_owned: 5461, uptime_seconds: 5000 }]
    expect: [{ node: "h:9001", slot: 42, percent: 90 }]
  - name: a quiet node, an even load, time not counted, few slots
    given:
      slot_stat:
        - { node: "h:9001", slot: 42, keys: 3, cpu_us: 900 }
        - { node: "h:9002", slot: 43, keys: 3, cpu_us: 100000000 }
        - { node: "h:9003", slot: 44, keys: 3 }
        - { node: "h:9004", slot: 45, keys: 3, cpu_us: 900000000 }
      info:
        - { node: "h:9001", field: eventloop_duration_cmd_sum, value: "1000" }
        - { node: "h:9002", field: eventloop_duration_cmd_sum, value: "1000000000" }
        - { node: "h:9003", field: eventloop_duration_cmd_sum, value: "1000000000" }
        - { node: "h:9004", field: eventloop_duration_cmd_sum, value: "1000000000" }
      node:
        - { node: "h:9001", role: master, slots_owned: 5461, uptime_seconds: 5000 }
        - { node: "h:9002", role: master, slots_owned: 5461, uptime_seconds: 5000 }
        - { node: "h:9003", role: master, slots_owned: 5461, uptime_seconds: 5000 }
        - { node: "h:9004", role: master, slots_owned: 1, uptime_seconds: 5000 }
    expect: []
  - name: nine of ten requests in a capture
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 800, writes: 100 },
        { node: "h:2", slot: 10, reads: 100, writes: 0 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: CLUSTER SLOTS, replies: 1, errors: 0, last_s: 0.001 }]
    parameters: { slots: 2 }
    expect: [{ case: capture, slot: 5, percent: 90 }]
  - name: few slots in use
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 4000, writes: 100 }, { node: "h:2", slot: 9, reads: 10, writes: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: CLUSTER SLOTS, replies: 1, errors: 0, last_s: 0.5 }]
    expect: []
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
