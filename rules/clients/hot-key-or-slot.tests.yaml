tests:
  - name: one slot is busy now, and another was busier in the past
    given:
      slot_stat: [{ node: "h:1", slot: 42, keys: 3, cpu_us: 900000 }, { node: "h:1", slot: 43, cpu_us: 900000000 }]
      rate:
        - { node: "h:1", name: slot_cpu_42, per_second: 450000 }
        - { node: "h:1", name: slot_cpu_43, per_second: 10 }
        - { node: "h:1", name: eventloop_duration_cmd_sum, per_second: 500000 }
      node:
        - { node: "h:1", role: master, slots_owned: 5461 }
    expect: [{ node: "h:1", slot: 42, percent: 90 }]
  - name: a quiet node, an even load, a replica, few slots
    given:
      slot_stat:
        - { node: "h:1", slot: 42 }
        - { node: "h:2", slot: 42 }
        - { node: "h:3", slot: 42 }
        - { node: "h:4", slot: 42 }
      rate:
        - { node: "h:1", name: slot_cpu_42, per_second: 900 }
        - { node: "h:1", name: eventloop_duration_cmd_sum, per_second: 1000 }
        - { node: "h:2", name: slot_cpu_42, per_second: 50000 }
        - { node: "h:2", name: eventloop_duration_cmd_sum, per_second: 500000 }
        - { node: "h:3", name: slot_cpu_42, per_second: 450000 }
        - { node: "h:3", name: eventloop_duration_cmd_sum, per_second: 500000 }
        - { node: "h:4", name: slot_cpu_42, per_second: 450000 }
        - { node: "h:4", name: eventloop_duration_cmd_sum, per_second: 500000 }
      node:
        - { node: "h:1", role: master, slots_owned: 5461 }
        - { node: "h:2", role: master, slots_owned: 5461 }
        - { node: "h:3", role: replica, slots_owned: 5461 }
        - { node: "h:4", role: master, slots_owned: 1 }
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
  - name: fifty requests a second
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 800, writes: 100 },
        { node: "h:2", slot: 10, reads: 100, writes: 0 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: CLUSTER SLOTS, replies: 1, errors: 0, last_s: 10.0 }]
    parameters: { slots: 2 }
    expect: []
  - name: one large value is read 38 times a second
    given:
      traffic_slot:
        - { node: "h:1", slot: 5, reads: 156, writes: 0, tagged: 0, bytes: 31000000 }
        - { node: "h:1", slot: 10, reads: 300, writes: 0, tagged: 0, bytes: 20000 }
      traffic_command:
        - { client: small, node: "h:1", calls: 300, request_bytes: 9000, reply_bytes: 11000, last_s: 4.0 }
        - { client: large, node: "h:1", calls: 156, request_bytes: 4000, reply_bytes: 30996000, last_s: 4.0 }
    parameters: { slots: 2 }
    expect: [{ case: capture, slot: 5, what: key, measure: bytes, percent: 99, client: large }]
  - name: a slot that was hot is empty and idle by now, on a node that is still busy
    given:
      slot_stat: [{ node: "h:1", slot: 42, keys: 0, cpu_us: 900000000 }]
      info: [{ node: "h:1", field: eventloop_duration_cmd_sum, value: "1000000000" }]
      rate:
        - { node: "h:1", name: eventloop_duration_cmd_sum, per_second: 500000 }
      node:
        - { node: "h:1", role: master, slots_owned: 5461 }
    expect: []
  - name: the slots were measured over a busier period than the total
    given:
      slot_stat: [{ node: "h:1", slot: 42 }, { node: "h:1", slot: 7 }]
      rate:
        - { node: "h:1", name: slot_cpu_42, per_second: 900000 }
        - { node: "h:1", name: slot_cpu_7, per_second: 100000 }
        - { node: "h:1", name: eventloop_duration_cmd_sum, per_second: 800000 }
      node:
        - { node: "h:1", role: master, slots_owned: 99 }
    expect: [{ slot: 42, percent: 90 }]
