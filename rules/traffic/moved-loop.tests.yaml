tests:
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
    expect: []
