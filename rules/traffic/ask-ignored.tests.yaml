tests:
  - name: a naive script
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: ask, slot: 5, target: "h2:7001", count: 3, first_frame: 5 }
        - { client: h9, node: "h2:7001", kind: moved, slot: 5, target: "h1:7001", count: 3, first_frame: 7 }
      traffic_command:
        - { client: h8, node: "h2:7001", command: ASKING }
        - { client: h9, node: "h1:7001", command: ASKING }
        - { client: h9, node: "h2:7001", command: GET }
    expect: [{ client: h9, node: "h1:7001", target: "h2:7001", slot: 5, count: 3, first_frame: 7 }]
  - name: one that says ASKING, one that is sent to the new owner, other slots and clients
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: ask, slot: 5, target: "h2:7001", count: 3, first_frame: 5 }
        - { client: h9, node: "h2:7001", kind: moved, slot: 5, target: "h1:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h1:7001", kind: ask, slot: 6, target: "h2:7001", count: 3, first_frame: 5 }
        - { client: h8, node: "h1:7001", kind: moved, slot: 6, target: "h2:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h2:7001", kind: moved, slot: 7, target: "h1:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h2:7001", kind: moved, slot: 6, target: "h3:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h2:7001", kind: ask, slot: 6, target: "h1:7001", count: 3, first_frame: 7 }
        - { client: h7, node: "h2:7001", kind: moved, slot: 6, target: "h1:7001", count: 3, first_frame: 7 }
      traffic_command:
        - { client: h9, node: "h2:7001", command: ASKING }
        - { client: h8, node: "h1:7001", command: ASKING }
    expect: []
  - name: a third node redirects the client back, and two nodes disagree about another slot
    given:
      redirect:
        - { node: "h:1", client: c, kind: ask, slot: 5, target: "h:2" }
        - { node: "h:3", client: c, kind: moved, slot: 5, target: "h:1" }
        - { node: "h:1", client: c, kind: moved, slot: 6, target: "h:2" }
        - { node: "h:2", client: c, kind: moved, slot: 6, target: "h:1" }
    expect: []
