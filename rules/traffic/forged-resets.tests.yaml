tests:
  - name: a packet filter dislikes a value
    given:
      traffic_pattern: [{ client: c, node: "h:1", access_pattern: forged_reset, count: 40 }]
      capture_file: [{ file: a }]
    expect: [{ node: "h:1" }]
  - name: captures of two hosts
    given:
      traffic_pattern: [{ client: c, node: "h:1", access_pattern: forged_reset, count: 40 }]
      capture_file: [{ file: a }, { file: b }]
    expect: []
  - name: one reset overtook a packet
    given:
      traffic_pattern: [{ node: "h:1", client: c, access_pattern: forged_reset, count: 1 }]
      capture_file: [{ file: a }]
    expect: []
