tests:
  - name: one reset overtook a packet
    given:
      traffic_habit: [{ node: "h:1", client: c, habit: forged_reset, count: 1 }]
      capture_file: [{ file: a }]
    expect: []
