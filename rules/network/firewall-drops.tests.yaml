tests:
  - name: a limit on one port of one host, beside an outgoing limit and nodes that it does not concern
    given:
      firewall_rule:
        - { machine: db1, direction: in, text: ct count over 30, first_port: 1, last_port: 1, packets: 90 }
        - { machine: db1, direction: out, text: limit rate over 9/second, first_port: 1, last_port: 2, packets: 90 }
      host_process: [{ node: "a:1", machine: db1 }, { node: "a:2", machine: db1 }, { node: "b:1", machine: db2 }]
      node: [{ node: "a:1", port: 1 }, { node: "a:2", port: 2 }, { node: "b:1", port: 1 }]
      stopped_server: [{ node: "d:1", machine: db4 }]
      broken_connection: [{ origin: "a:1", target: "c:1", purpose: bus, filter_node: "c:1", filter: dport 10001 drop }]
    expect: [{ node: "c:1", machine: unknown_machine }, { node: "a:1", what: limit_clients }]
  - name: a limit that also drops the connection from here is one finding
    given:
      firewall_rule: [{ machine: db1, text: ct count over 30, first_port: 1, last_port: 1, packets: 90 }]
      host_process: [{ node: "a:1", machine: db1 }]
      node: [{ node: "a:1", port: 1 }]
      broken_connection:
        - { origin: rcdoctor, target: "a:1", purpose: client, filter_node: "a:1", filter: ct count over 30 }
    expect: [{ node: "a:1", what: limit_here }]
