tests:
  - name: one node, whose bus port is closed
    given:
      partition: [{ node: "h:1", part: 1 }, { node: "h:2", part: 1 }, { node: "h:3", part: 2 }]
      probe: [{ kind: bus-port, node: "h:3", result: timed_out }]
    expect: []
  - name: one shard is cut off
    given:
      partition:
        - { node: "h:9001", part: 1, nodes: 4, owners: 2, has_majority: 1 }
        - { node: "h:9002", part: 1, nodes: 4, owners: 2, has_majority: 1 }
        - { node: "h:9003", part: 2, nodes: 1, owners: 1, has_majority: 0 }
    expect: [{ parts: 2, cut_off: 1, nodes: "h:9003", main: "h:9001", has_majority: 1, owners: 2 }]
  - name: all see one another
    given: { member: [{ id: aa, node: "h:9001" }] }
    expect: []
  - name: in a capture, each about the other
    given:
      bus_gossip:
        - { reporter: "h1:7001", subject: "h2:7001", state: "fail?", count: 9, seconds: 3.0, first_frame: 5,
            last_frame: 50 }
        - { reporter: "h2:7001", subject: "h1:7001", state: fail, count: 9, seconds: 4.0, first_frame: 9,
            last_frame: 60 }
      bus_node: [{ node: "h1:7001", role: master, slot_count: 5 }, { node: "h2:7001", role: master, slot_count: 5 }]
    expect: [{ case: capture, node: "h1:7001", other: "h2:7001", count: 18, seconds: 3 }]
  - name: in a capture, only one of them, one after the other, a replica
    given:
      bus_gossip:
        - { reporter: "h1:7001", subject: "h2:7001", state: "fail?", count: 9, seconds: 3.0, first_frame: 5,
            last_frame: 50 }
        - { reporter: "h2:7001", subject: "h1:7001", state: handshake, count: 9, seconds: 4.0, first_frame: 9,
            last_frame: 60 }
        - { reporter: "h2:7001", subject: "h1:7001", state: "fail?", count: 9, seconds: 4.0, first_frame: 70,
            last_frame: 80 }
        - { reporter: "h1:7001", subject: "h3:7001", state: fail, count: 9, seconds: 3.0, first_frame: 5,
            last_frame: 50 }
        - { reporter: "h3:7001", subject: "h1:7001", state: fail, count: 9, seconds: 3.0, first_frame: 5,
            last_frame: 50 }
        - { reporter: "h1:7001", subject: "h4:7001", state: fail, count: 9, seconds: 3.0, first_frame: 5,
            last_frame: 50 }
        - { reporter: "h4:7001", subject: "h1:7001", state: fail, count: 9, seconds: 3.0, first_frame: 5,
            last_frame: 50 }
      bus_node:
        - { node: "h1:7001", role: master, slot_count: 5 }
        - { node: "h2:7001", role: master, slot_count: 5 }
        - { node: "h3:7001", role: replica, slot_count: 0 }
        - { node: "h4:7001", role: master, slot_count: 0 }
    expect: []
  - name: the node that is cut off refuses only other connections, and a closed bus port is on the main side
    given:
      partition: [{ node: "h:1", part: 1 }, { node: "h:2", part: 2 }]
      probe:
        - { kind: bus-port, node: "h:1", result: timed_out }
        - { kind: announced-address, node: "h:2", result: refused }
    expect: [{ cut_off: 1 }]
  - name: in a capture, each of three masters suspects the next, but no two each other
    given:
      bus_gossip:
        - { reporter: "h:1", subject: "h:2", state: fail, first_frame: 5, last_frame: 50 }
        - { reporter: "h:2", subject: "h:3", state: fail, first_frame: 5, last_frame: 50 }
        - { reporter: "h:3", subject: "h:1", state: fail, first_frame: 5, last_frame: 50 }
      bus_node: &masters
        - { node: "h:1", role: master, slot_count: 5 }
        - { node: "h:2", role: master, slot_count: 5 }
        - { node: "h:3", role: master, slot_count: 5 }
    expect: []
  - name: in a capture, a master that was frozen suspects the other only after waking up
    given:
      bus_gossip:
        - { reporter: "h:1", subject: "h:2", state: handshake, first_frame: 5, last_frame: 50 }
        - { reporter: "h:1", subject: "h:2", state: "fail?", first_frame: 60, last_frame: 70 }
        - { reporter: "h:2", subject: "h:1", state: fail, first_frame: 5, last_frame: 50 }
      bus_node: *masters
    expect: []
  - name: in a capture, one of the two keeps coming back
    given:
      bus_gossip: &mutual
        - { reporter: "h:1", subject: "h:2", state: fail, first_frame: 5, last_frame: 50 }
        - { reporter: "h:2", subject: "h:1", state: fail, first_frame: 5, last_frame: 50 }
      bus_node: *masters
      traffic_event: [{ kind: back, node: "h:1" }, { kind: back, node: "h:1" }]
    expect: []
  - name: in a capture, a third node keeps coming back
    given:
      bus_gossip: *mutual
      bus_node: *masters
      traffic_event:
        - { kind: back, node: "h:3" }
        - { kind: back, node: "h:3" }
        - { kind: update, node: "h:1" }
        - { kind: update, node: "h:2" }
    expect: [{ node: "h:1", other: "h:2" }]
  - name: in a capture, the first of the two owns no slots
    given:
      bus_gossip: *mutual
      bus_node: [{ node: "h:1", role: master, slot_count: 0 }, { node: "h:2", role: master, slot_count: 5 }]
    expect: []
  - name: a cluster with TLS has split, and all its bus ports are closed to rcdoctor
    given:
      partition: [{ node: "a:1", part: 1 }, { node: "b:1", part: 1 }, { node: "c:1", part: 2 }]
      probe:
        - { kind: bus-port, node: "a:1", result: timed_out }
        - { kind: bus-port, node: "b:1", result: timed_out }
        - { kind: bus-port, node: "c:1", result: timed_out }
      config: [{ node: "a:1", name: tls-cluster, value: "yes", origin: live }]
    expect: [{ nodes: "c:1", tls: 1 }]
  - name: every host blocks its bus ports, so only the nodes of one host reach each other
    given:
      partition: [{ node: "a:1", part: 1 }, { node: "a:2", part: 1 }, { node: "c:1", part: 2 }]
      probe:
        - { kind: bus-port, node: "a:1", result: timed_out }
        - { kind: bus-port, node: "a:2", result: timed_out }
        - { kind: bus-port, node: "c:1", result: timed_out }
    expect: []
  - name: in a capture, one host loses the nodes of both other hosts
    given:
      bus_node:
        - { node: "a:1", host: a, cluster: 1, failed: 0 }
        - { node: "b:1", host: b, cluster: 1, failed: 0 }
        - { node: "c:1", host: c, cluster: 1, failed: 0 }
      connect_failure: [{ client: a, node: "b:1", bus: 1, outcome: unanswered, syns: 9, first_frame: 5 }]
      bus_gossip: [{ reporter: "a:1", subject: "c:1", state: "fail?", seconds: 4, first_frame: 9 }]
    expect: [{ case: one_host, host: a, nodes: 2, hosts: 2, frame: 5 }]
  - name: in a capture, two nodes hang, and another node of their hosts responds
    given:
      bus_node: [{ node: "a:1", host: a, cluster: 1, failed: 0 }, { node: "b:2", host: b, cluster: 1, failed: 0 }]
      bus_gossip:
        - { reporter: "a:1", subject: "b:1", state: "fail?", seconds: 4 }
        - { reporter: "a:1", subject: "c:1", state: "fail?", seconds: 4 }
    expect: []
