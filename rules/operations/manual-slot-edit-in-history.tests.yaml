tests:
  - name: slots were deleted, and have no owner now
    given:
      command_stat:
        - { node: "h:1", command: cluster|delslots, calls: 2, failed: 1 }
        - { node: "h:2", command: cluster|delslots, calls: 1 }
        - { node: "h:1", command: cluster|forget, calls: 1 }
        - { node: "h:2", command: cluster|addslots, calls: 1 }
      slot_gap: [{ slots: "5", slot_count: 1 }]
    expect: [{ node: "h:1", commands: cluster|delslots, nodes: 2, calls: 2 }]
  - name: forgotten, and not by all
    given:
      command_stat: [{ node: "h:2", command: cluster|forget, calls: 1 }]
      unknown_member: [{ node: "h:4", known_by: 4 }]
    expect: [{ node: "h:2", commands: cluster|forget, nodes: 1 }]
  - name: a repair that went well
    given:
      command_stat:
        - { node: "h:1", command: cluster|delslots, calls: 2 }
        - { node: "h:2", command: cluster|forget, calls: 2 }
    expect: []
  - name: the call failed
    given:
      command_stat: [{ node: "h:1", command: cluster|delslots, calls: 2, failed: 2 }]
      slot_gap: [{ slots: "5", slot_count: 1 }]
    expect: []
