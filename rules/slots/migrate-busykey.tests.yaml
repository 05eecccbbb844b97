tests:
  - name: "the move is stalled, but error_stat.node is h:9999"
    given:
      error_stat: [{ node: "h:9999", error: BUSYKEY, count: 3 }]
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer: "h:9001" }]
    expect: []
  - name: the move is stalled, but error_stat.count is 0
    given:
      error_stat: [{ node: "h:9002", error: BUSYKEY, count: 0 }]
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer: "h:9001" }]
    expect: []
  - name: the move is stalled, but open_slot.direction is migrating
    given:
      error_stat: [{ node: "h:9002", error: BUSYKEY, count: 3 }]
      open_slot: [{ node: "h:9002", slot: 42, direction: migrating, peer: "h:9001" }]
    expect: []
