tests:
  - name: one reset overtook a packet
    given:
      traffic_pattern: [{ node: "h:1", client: c, access_pattern: forged_reset, count: 1 }]
      capture_file: [{ file: a }]
    expect: []
