tests:
  - name: fourteen seconds of ASK
    given:
      redirect:
        - { client: 10.0.0.9, node: "h:1", kind: ask, slot: 5, target: "h:2", count: 14, seconds: 13.0, first_frame: 5 }
      traffic_command:
        - { client: 10.0.0.9, node: "h:2", command: GET, calls: 14 }
        - { client: 10.0.0.9, node: "h:3", command: MIGRATE, calls: 14 }
    expect: [{ node: "h:1", slot: 5, target: "h:2", count: 14, seconds: 13 }]
  - name: keys in transit, a short time, MOVED, a tool that still moves keys
    given:
      redirect:
        - { client: 10.0.0.9, node: "h:1", kind: ask, slot: 5, target: "h:2", count: 14, seconds: 13.0, first_frame: 5 }
        - { client: 10.0.0.9, node: "h:3", kind: ask, slot: 9, target: "h:4", count: 14, seconds: 9.5, first_frame: 5 }
        - { client: 10.0.0.9, node: "h:3", kind: moved, slot: 9, target: "h:4", count: 14, seconds: 13.0,
            first_frame: 5 }
        - { client: 10.0.0.9, node: "h:5", kind: ask, slot: 10, target: "h:6", count: 14, seconds: 13.0,
            first_frame: 5 }
      traffic_command:
        - { client: 10.0.0.1, node: "h:2", command: RESTORE-ASKING, calls: 14 }
        - { client: 10.0.0.8, node: "h:5", command: MIGRATE, calls: 14 }
    expect: []
  - name: seven seconds
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: MGET, code: TRYAGAIN, count: 14, seconds: 6.5, first_frame: 5 }
    expect: [{ case: tryagain, node: "h:1", count: 14, clients: 1, seconds: 6, commands: MGET }]
  - name: a short spell, another error
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: MGET, code: TRYAGAIN, count: 14, seconds: 4.5, first_frame: 5 }
        - { client: 10.0.0.9, node: "h:1", command: MGET, code: CROSSSLOT, count: 14, seconds: 6.5, first_frame: 5 }
    expect: []
