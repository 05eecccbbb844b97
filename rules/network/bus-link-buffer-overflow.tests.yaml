tests:
  - name: three times in the last minutes
    given:
      counter: [{ node: "h:1", name: bus_link_overflows, total: 3, trend: recent }]
      server_log: [{ node: "h:1", file: /l }]
    expect: [{ node: "h:1", dropped: 3, severity: null }]
  - name: long ago
    given:
      counter:
        - { node: "h:1", name: bus_link_overflows, total: 3, trend: past }
        - { node: "h:1", name: evicted_keys, total: 3, trend: growing }
      server_log: [{ node: "h:1", file: /l }]
    expect: []
  - name: at an unknown time
    given:
      counter: [{ node: "h:2", name: bus_link_overflows, total: 3, trend: past }]
      server_log: [{ node: "h:1", file: /l }]
    expect: [{ node: "h:2", dropped: 3, severity: notice }]
