tests:
  - name: a slot moves without its keys
    given:
      traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }]
      traffic_action: [{ client: o, node: "h:2", command: CLUSTER SETSLOT, name: node, frame: 50 }]
    expect: [{ node: "h:2", case: slot }]
  - name: two unrelated servers use the same names
    given: { traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60,
        first_frame: 90 }] }
    expect: []
  - name: a load balancer alternates between two masters
    given:
      traffic_pattern:
        - { client: lb, node: "h:1", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }
        - { client: lb, node: "h:2", access_pattern: misses_elsewhere, count: 50, first_frame: 95 }
      traffic_command:
        - { client: lb, node: "h:1", command: SET, writes: 1, replies: 100, errors: 0 }
        - { client: lb, node: "h:2", command: SET, writes: 1, replies: 100, errors: 0 }
    expect: [{ case: independent }, { case: independent }]
  - name: a lagging replica was promoted
    given:
      traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }]
      traffic_event: [{ node: "h:2", kind: promoted, frame: 50 }]
    expect: [{ case: failover }]
  - name: reads miss on a master before it gets a slot and is promoted; a refused SETSLOT and other nodes do not count
    given:
      traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }]
      traffic_action:
        - { node: "h:2", name: importing, frame: 10 }
        - { node: "h:2", name: node, refusal: ERR, frame: 20 }
        - { node: "h:3", name: node, frame: 30 }
        - { node: "h:2", name: node, frame: 500 }
      traffic_event:
        - { node: "h:2", kind: fail, frame: 40 }
        - { node: "h:3", kind: promoted, frame: 50 }
        - { node: "h:2", kind: promoted, frame: 600 }
      bus_node: [{ node: "h:2", role: master }]
    expect: []
  - name: a replica misses a few times, and has other anomalies
    given:
      traffic_pattern:
        - { client: c, node: "h:2", access_pattern: misses_elsewhere, count: 3 }
        - { client: c, node: "h:2", access_pattern: split_request, count: 60 }
      bus_node: [{ node: "h:2", role: replica }]
    expect: []
  - name: two servers miss for one client, but one of them refuses its writes, and a third misses for another client
    given:
      traffic_pattern:
        - { client: c, node: "h:1", access_pattern: misses_elsewhere, count: 60 }
        - { client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60 }
        - { client: d, node: "h:3", access_pattern: misses_elsewhere, count: 60 }
      traffic_command:
        - { node: "h:1", command: SET, writes: 1, replies: 100, errors: 0 }
        - { node: "h:2", command: SET, writes: 1, replies: 100, errors: 100 }
        - { node: "h:2", command: GET, writes: 0, replies: 100, errors: 0 }
        - { node: "h:3", command: SET, writes: 1, replies: 100, errors: 0 }
    expect: []
