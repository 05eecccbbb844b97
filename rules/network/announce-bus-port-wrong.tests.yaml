tests:
  - name: a wrong port
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-bus-port, value: "1", origin: live }]
      probe: [{ kind: bus-port, node: "h:9001", result: refused }]
      member: [{ id: aa, node: "h:9001", observers: 5, disconnected_votes: 5 }]
    expect: [{ node: "h:9001", announced: 1, listening: 19001, disconnected: 5 }]
  - name: the bus port of another node
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-bus-port, value: "19002", origin: live }]
      probe: [{ kind: bus-port, node: "h:9001", result: open }]
      member: [{ id: aa, node: "h:9001", observers: 1, disconnected_votes: 0 }]
      broken_connection: [{ origin: "h:9002", target: "h:9001", purpose: bus, layer: data, result: silent }]
    expect: [{ node: "h:9001", announced: 19002, listening: 19001 }]
  - name: it is not set
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-bus-port, value: "0", origin: live }]
      probe: [{ kind: bus-port, node: "h:9001", result: refused }]
      member: [{ id: aa, node: "h:9001", observers: 5, disconnected_votes: 5 }]
    expect: []
  - name: set to the port that it listens at, and a firewall in between
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      config:
        - { node: "h:9001", name: cluster-announce-bus-port, value: "17001", origin: live }
        - { node: "h:9001", name: cluster-port, value: "17001", origin: live }
      probe: [{ kind: bus-port, node: "h:9001", result: timed_out }]
      member: [{ id: aa, node: "h:9001", observers: 5, disconnected_votes: 5 }]
    expect: []
  - name: a forwarded port, closed for rcdoctor only
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-bus-port, value: "30001", origin: live }]
      probe: [{ kind: bus-port, node: "h:9001", result: timed_out }]
      member: [{ id: aa, node: "h:9001", observers: 5, disconnected_votes: 0 }]
    expect: []
  - name: tls-cluster was changed on one node, changed back on another, and a third has a firewall
    given:
      node:
        - { node: a, bus_port: 16380, listening_bus_port: 16379 }
        - { node: b, bus_port: 16379, listening_bus_port: 16380 }
        - { node: c, bus_port: 16379, listening_bus_port: 16379 }
        - { node: nat, bus_port: 30001, listening_bus_port: 16379 }
      config:
        - { node: a, name: cluster-announce-bus-port, value: "0", origin: live }
        - { node: b, name: cluster-announce-bus-port, value: "0", origin: live }
        - { node: c, name: cluster-announce-bus-port, value: "0", origin: live }
        - { node: nat, name: cluster-announce-bus-port, value: "30001", origin: live }
        - { node: nat, name: cluster-announce-bus-port, value: "0", origin: /redis.conf }
        - { node: nat, name: cluster-port, value: "0", origin: live }
      probe:
        - { kind: bus-port, node: a, result: refused }
        - { kind: bus-port, node: b, result: open }
        - { kind: path, node: b, result: clear }
        - { kind: bus-port, node: c, result: refused }
        - { kind: bus-port, node: nat, result: refused }
    expect: [{ case: tls_switched, node: a, announced: 16380, listening: 16379 }]
  - name: a node announces the port that it opened before tls-cluster was changed; another has restarted since
    given:
      node:
        - { node: a, state: answered, plain_port: 1, tls_port: 2, bus_port: 10001, listening_bus_port: 10002 }
        - { node: b, plain_port: 1, tls_port: 2, bus_port: 10001, listening_bus_port: 10002 }
        - { node: reverted, plain_port: 1, tls_port: 2, bus_port: 10001, listening_bus_port: 10002 }
      config:
        - { node: a, name: cluster-announce-bus-port, value: "10001", origin: live }
        - { node: b, name: cluster-announce-bus-port, value: "10001", origin: live }
        - { node: reverted, name: cluster-announce-bus-port, value: "0", origin: live }
        - { node: reverted, name: cluster-announce-bus-port, value: "10001", origin: /redis.conf }
        - { node: reverted, name: port, value: "1", origin: live }
      probe:
        - { kind: bus-port, node: a, result: open }
        - { kind: bus-port, node: b, result: refused }
        - { kind: announced-address, node: b, result: open }
        - { kind: bus-port, node: reverted, result: open }
      broken_connection: [{ origin: b, target: a, purpose: bus }]
    expect: [{ case: until_restart, node: a, next_port: 10002, tls: "yes" }]
  - name: a forwarded port that works, beside a node whose bus is broken
    given:
      node: [{ node: "h:1", port: 1, state: answered }]
      config: [{ node: "h:1", name: cluster-announce-bus-port, value: "30001", origin: live }]
      probe:
        - { kind: bus-port, node: "h:1", result: open }
        - { kind: bus-port, node: "h:2", result: refused }
        - { kind: path, node: "h:1", result: clear }
      member: [{ node: "h:1", observers: 5, disconnected_votes: 1 }]
      broken_connection:
        - { origin: "h:1", target: "h:2", purpose: bus }
        - { origin: "h:3", target: "h:1", purpose: replication }
    expect: []
  - name: one of two nodes announces a wrong port, and its file has other values
    given:
      node: [{ node: "h:1", port: 1, state: answered }, { node: "h:2", port: 2, state: answered }]
      config:
        - { node: "h:1", name: cluster-announce-bus-port, value: "7", origin: live }
        - { node: "h:1", name: cluster-announce-bus-port, value: "8", origin: /redis.conf }
        - { node: "h:1", name: cluster-port, value: "7", origin: /redis.conf }
        - { node: "h:2", name: cluster-port, value: "7", origin: live }
        - { node: "h:2", name: cluster-announce-bus-port, value: "7", origin: live }
      probe: [{ kind: bus-port, node: "h:1", result: refused }, { kind: bus-port, node: "h:2", result: timed_out }]
      member:
        - { node: "h:1", observers: 5, disconnected_votes: 5 }
        - { node: "h:2", observers: 1, disconnected_votes: 1 }
    expect: [{ node: "h:1", announced: 7, listening: 10001 }]
  - name: NAT forwards the announced port, and one of four peers has an egress filter
    given:
      node: [{ node: "h:1", port: 1, state: answered, listening_bus_port: 10001 }]
      config: [{ node: "h:1", name: cluster-announce-bus-port, value: "19500", origin: live }]
      member: [{ node: "h:1", observers: 4, disconnected_votes: 1 }]
      probe: [{ kind: bus-port, node: "h:1", result: open }]
      broken_connection: [{ origin: "g:1", target: "h:1", purpose: bus }]
    expect: []
