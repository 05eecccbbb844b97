tests:
  - name: the slot map has addresses that some clients fail on
    given:
      complaint: [{ symptom: timeout }]
      client_route:
        - { source: seed, endpoint: 10.0.0.1 }
        - { source: CLUSTER SLOTS, port: 1, endpoint: "fd00::1" }
        - { source: CLUSTER SLOTS, port: 1, endpoint: 127.0.0.1 }
        - { source: CLUSTER SLOTS, port: 1, endpoint: db.internal }
        - { source: CLUSTER SLOTS, port: 1, endpoint: "?", result: unknown_host }
    expect: [{ what: ipv6 }, { what: loopback }, { what: host_name }, { what: no_host }]
  - name: the message names the bus port
    given:
      complaint: [{ address: "h:10001" }]
      node: [{ node: "h:1", host: h, bus_port: 10001 }]
    expect: [{ what: bus_port }]
  - name: the message names a former master
    given:
      complaint: [{ address: "h:1", node: "h:1" }]
      member: [{ node: "h:1", slot_count: 0, role: master }]
    expect: [{ what: no_slots }]
  - name: the message is about another server
    given:
      complaint: [{ address: "10.0.0.9:1", host: 10.0.0.9, error: OOM }]
      node: [{ node: "h:1", state: answered, version_num: 70200 }]
    expect: [{ what: stranger }, { what: not_counted }]
  - name: a host name may be an alias
    given:
      complaint: [{ address: "db:1", host: db }]
      node: [{ node: "h:1", state: answered }]
    expect: []
