tests:
  - name: a bus port may be closed to this host if it is open to the other members
    given:
      node: [{ node: "h:1", known_nodes: 6 }, { node: "h:2", known_nodes: 1 }]
      broken_connection:
        - { origin: rcdoctor, target: "h:1", purpose: bus, filter_node: "h:1", filter: drop }
        - { origin: rcdoctor, target: "h:2", purpose: bus, filter_node: "h:2", filter: drop }
        - { origin: "h:1", target: "h:3", purpose: bus }
    expect: [{ node: "h:2" }]
  - name: an outgoing filter, which blocks two other nodes
    given:
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: bus, layer: packets, result: timed_out, source: x,
            filter_node: "h:2",
            filter: "out: dport 17000 drop" }
        - { origin: "h:2", target: "h:3", purpose: bus, layer: packets, result: timed_out, source: x,
            filter_node: "h:2",
            filter: "out: dport 17000 drop" }
        - { origin: rcdoctor, target: "h:2", purpose: client, layer: packets, result: timed_out, source: x,
            filter_node: "h:2", filter: other }
      host_process: [{ node: "h:2", machine: db2 }]
    expect:
      - { node: "h:2", machine: db2, others: 2, what: bus, inbound: 0 }
      - { node: "h:2", others: 0, what: from_here, inbound: 1 }
  - name: a limit for each client, which has caught some
    given:
      firewall_rule:
        - { machine: db1, chain: INPUT, direction: in, text: "tcp dport 7000 ct count over 30 reject", first_port: 7000,
            last_port: 7000, packets: 90 }
        - { machine: db1, chain: INPUT, direction: in, text: "tcp dport 7000 ct count over 900 reject",
            first_port: 7000, last_port: 7000, packets: 0 }
        - { machine: db1, chain: INPUT, direction: in, text: "tcp dport 7000 saddr 8.0.0.0/8 drop", first_port: 7000,
            last_port: 7000, packets: 90 }
      host_process: [{ node: "h:1", machine: db1 }]
      node: [{ node: "h:1", port: 7000 }]
    expect: [{ node: "h:1", case: limit }]
  - name: no rule is known to drop it
    given:
      broken_connection: [{ origin: "h:2", target: "h:1", purpose: bus, layer: packets, result: timed_out, source: x }]
    expect: []
  - name: a limit on one port of one host, beside an outgoing limit and nodes that it does not concern
    given:
      firewall_rule:
        - { machine: db1, direction: in, text: ct count over 30, first_port: 1, last_port: 1, packets: 90 }
        - { machine: db1, direction: out, text: limit rate over 9/second, first_port: 1, last_port: 2, packets: 90 }
      host_process: [{ node: "a:1", machine: db1 }, { node: "a:2", machine: db1 }, { node: "b:1", machine: db2 }]
      node: [{ node: "a:1", port: 1 }, { node: "a:2", port: 2 }, { node: "b:1", port: 1 }]
      stopped_server: [{ node: "d:1", machine: db4 }]
      broken_connection: [{ origin: "a:1", target: "c:1", purpose: bus, filter_node: "c:1", filter: dport 10001 drop }]
    expect: [{ node: "c:1", machine: unknown_machine }, { node: "a:1", case: limit }]
  - name: a limit that also drops the connection from here is one finding
    given:
      firewall_rule: [{ machine: db1, text: ct count over 30, first_port: 1, last_port: 1, packets: 90 }]
      host_process: [{ node: "a:1", machine: db1 }]
      node: [{ node: "a:1", port: 1 }]
      broken_connection:
        - { origin: rcdoctor, target: "a:1", purpose: client, filter_node: "a:1", filter: ct count over 30 }
    expect: [{ node: "a:1", what: limit_here }]
