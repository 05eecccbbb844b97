tests:
  - name: three times in the last minutes
    given:
      counter: [{ node: "h:1", name: bus_link_overflows, total: 3, trend: recent }]
      node: [{ node: "h:1", uptime_seconds: 900000 }]
    expect: [{ node: "h:1", dropped: 3 }]
  - name: long ago
    given:
      counter:
        - { node: "h:1", name: bus_link_overflows, total: 3, trend: past }
        - { node: "h:1", name: total_commands_processed, total: 3, trend: growing }
      node: [{ node: "h:1", uptime_seconds: 900000 }]
    expect: []
  - name: pasted text without an uptime
    given:
      counter: [{ node: "h:1", name: bus_link_overflows, total: 3, trend: past }]
    expect: [{ node: "h:1", dropped: 3 }]
