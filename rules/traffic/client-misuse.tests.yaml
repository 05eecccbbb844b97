tests:
  - name: it hangs up again and again
    given: { traffic_pattern: [{ client: c, node: "h:1", access_pattern: abandons_blocking, count: 18, seconds: 6 }] }
    expect: [{ case: abandons_blocking, client: c, count: 18 }]
  - name: workers shut down
    given: { traffic_pattern: [{ client: c, node: "h:1", access_pattern: abandons_blocking, count: 18, seconds: 0.1 }] }
    expect: []
  - name: a reader of an idle stream has no id yet
    given:
      traffic_pattern: [{ client: c, node: "h:1", access_pattern: reads_from_now, count: 18, seconds: 6 }]
      traffic_command: [{ client: c, node: "h:1", command: XREAD, calls: 18, misses: 17 }]
    expect: []
  - name: each mistake is reported with its own text
    given:
      traffic_pattern:
        - { client: c, node: "h:1", access_pattern: abandons_pipeline, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: behind_blocking, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: expiry_in_ms, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: expiry_in_past, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: malformed_request, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: open_transaction, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: reads_from_now, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: reads_while_muted, count: 20, seconds: 6 }
        - { client: c, node: "h:1", access_pattern: split_request, count: 20, seconds: 6 }
      traffic_command: [{ client: c, node: "h:1", command: XREAD, calls: 20, misses: 0 }]
    expect:
      - { case: abandons_pipeline }
      - { case: behind_blocking }
      - { case: expiry_in_ms }
      - { case: expiry_in_past }
      - { case: malformed_request }
      - { case: open_transaction }
      - { case: reads_from_now }
      - { case: reads_while_muted }
      - { case: split_request }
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
