tests:
  - name: four rounds
    given:
      redirect:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 4,
            first_frame: 5, last_frame: 50 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", kind: moved, slot: 5, target: "10.0.0.1:7001", count: 4,
            first_frame: 7, last_frame: 52 }
    expect: [{ slot: 5, node: "10.0.0.1:7001", other: "10.0.0.2:7001", client: 10.0.0.9, count: 8, first_frame: 5 }]
  - name: there and back, one round, another client, another slot, ASK
    given:
      redirect:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 4,
            first_frame: 5, last_frame: 50 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", kind: moved, slot: 5, target: "10.0.0.1:7001", count: 4,
            first_frame: 60, last_frame: 90 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", kind: moved, slot: 6, target: "10.0.0.2:7001", count: 1,
            first_frame: 5, last_frame: 50 }
        - { client: 10.0.0.8, node: "10.0.0.2:7001", kind: moved, slot: 6, target: "10.0.0.1:7001", count: 1,
            first_frame: 7, last_frame: 52 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", kind: ask, slot: 7, target: "10.0.0.2:7001", count: 4,
            first_frame: 5, last_frame: 50 }
        - { client: 10.0.0.7, node: "10.0.0.2:7001", kind: moved, slot: 7, target: "10.0.0.1:7001", count: 4,
            first_frame: 7, last_frame: 52 }
        - { client: 10.0.0.6, node: "10.0.0.2:7001", kind: moved, slot: 5, target: "10.0.0.1:7001", count: 4,
            first_frame: 7, last_frame: 52 }
    expect: []
  - name: the target of ASK does not import the slot
    given:
      redirect:
        - { client: c, node: "h:2", kind: ask, slot: 7, target: "h:1", count: 9, first_frame: 1, last_frame: 90 }
        - { client: c, node: "h:1", kind: moved, slot: 7, target: "h:2", count: 9, first_frame: 2, last_frame: 91 }
      traffic_command: [{ client: c, node: "h:1", command: ASKING }]
      traffic_slot: [{ node: "h:1", slot: 7, reads: 9, writes: 0 }]
    expect: [{ node: "h:2", other: "h:1" }]
  - name: a client tries the target of a healthy migration first, and is served there after ASK
    given:
      redirect:
        - { client: c, node: "h:2", kind: ask, slot: 7, target: "h:1", count: 9, first_frame: 1, last_frame: 90 }
        - { client: c, node: "h:1", kind: moved, slot: 7, target: "h:2", count: 9, first_frame: 2, last_frame: 91 }
      traffic_command: [{ client: c, node: "h:1", command: ASKING }]
      traffic_slot: [{ node: "h:1", slot: 7, reads: 18, writes: 0 }]
    expect: []
  - name: two nodes redirect to each other for different slots, and a slot is passed along three nodes
    given:
      redirect:
        - { client: c, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 4, first_frame: 5, last_frame: 50 }
        - { client: c, node: "h:2", kind: moved, slot: 6, target: "h:1", count: 4, first_frame: 5, last_frame: 50 }
        - { client: c, node: "h:2", kind: moved, slot: 5, target: "h:3", count: 4, first_frame: 5, last_frame: 50 }
        - { client: c, node: "h:4", kind: moved, slot: 5, target: "h:1", count: 4, first_frame: 5, last_frame: 50 }
    expect: []
  - name: single redirects while owners change, and a slot that moved back later
    given:
      redirect:
        - { client: c, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 1, first_frame: 9, last_frame: 9 }
        - { client: c, node: "h:2", kind: moved, slot: 5, target: "h:1", count: 4, first_frame: 5, last_frame: 50 }
        - { client: c, node: "h:1", kind: moved, slot: 6, target: "h:2", count: 4, first_frame: 5, last_frame: 50 }
        - { client: c, node: "h:2", kind: moved, slot: 6, target: "h:1", count: 1, first_frame: 9, last_frame: 9 }
        - { client: c, node: "h:1", kind: moved, slot: 7, target: "h:2", count: 4, first_frame: 60, last_frame: 90 }
        - { client: c, node: "h:2", kind: moved, slot: 7, target: "h:1", count: 4, first_frame: 5, last_frame: 50 }
    expect: []
  - name: this client sends no ASKING to the target, though another does
    given:
      redirect:
        - { client: c, node: "h:2", kind: ask, slot: 7, target: "h:1", count: 9, first_frame: 1, last_frame: 90 }
        - { client: c, node: "h:1", kind: moved, slot: 7, target: "h:2", count: 9, first_frame: 2, last_frame: 91 }
      traffic_command: [{ client: d, node: "h:1", command: ASKING }, { client: c, node: "h:3", command: ASKING }]
      traffic_slot: [{ node: "h:1", slot: 7, reads: 9, writes: 0 }]
    expect: []
