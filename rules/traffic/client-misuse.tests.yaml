tests:
  - name: one worker gets the server's timeout, another never does
    given:
      traffic_pattern:
        - { client: c, access_pattern: abandons_blocking, count: 18, seconds: 6 }
        - { client: d, access_pattern: abandons_blocking, count: 18, seconds: 6 }
        - { client: d, access_pattern: open_transaction, count: 2, seconds: 6 }
      traffic_command: [{ client: c, command: BLPOP, misses: 4 }, { client: d, command: BLPOP, misses: 0 },
        { client: d, command: GET, misses: 9 }]
    expect: [{ client: d }]
  - name: a reader that mostly passes its last id, beside other reads
    given:
      traffic_pattern: [{ client: c, node: "h:1", access_pattern: reads_from_now, count: 18, seconds: 6 }]
      traffic_command:
        - { client: c, node: "h:1", command: XREAD, calls: 900, misses: 0 }
        - { client: c, node: "h:2", command: XREAD, calls: 18, misses: 0 }
        - { client: d, node: "h:1", command: XREAD, calls: 18, misses: 0 }
        - { client: c, node: "h:1", command: GET, calls: 18, misses: 0 }
    expect: []
