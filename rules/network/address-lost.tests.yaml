tests:
  - name: nothing answers at its address
    given:
      member: [{ id: aa, node: "h:9001", role: master, slot_count: 10, observers: 2, elsewhere: 1 }]
      broken_connection:
        - { origin: "h:9002", target: "h:9001", purpose: bus, layer: data, result: silent }
        - { origin: "h:9003", target: "h:9001", purpose: bus, layer: data, result: silent }
    expect: [{ id: aa, address: "h:9001" }]
  - name: the address of another node
    given:
      member:
        - { id: aa, node: node aa, role: master, slot_count: 10, observers: 5 }
        - { id: bb, node: "h:9002", role: replica, master_id: aa }
      ghost_member: [{ id: aa, observers: 5, slot_count: 10 }]
      replication: [{ node: "h:9002", role: slave, master_host: "10.0.0.5", master_port: 9001 }]
    expect: [{ id: aa, address: "10.0.0.5:9001", how: other_node }]
  - name: a loopback address
    given:
      member:
        - { id: aa, node: node aa, role: master, slot_count: 10, observers: 5 }
        - { id: bb, node: "h:9002", role: replica, master_id: aa }
      ghost_member: [{ id: aa, observers: 5, slot_count: 10 }]
      replication: [{ node: "h:9002", role: slave, master_host: "127.0.0.1", master_port: 9001 }]
    expect: [{ id: aa, how: loopback }]
  - name: healthy for the others, unreachable from here
    given: { member: [{ id: aa, node: "h:9001", role: master, slot_count: 10, observers: 2, elsewhere: 1 }] }
    expect: []
  - name: two hosts have its address, and a port that is forwarded to another node
    given:
      member:
        - { id: aa, node: node aa, role: master, slot_count: 10, observers: 5 }
        - { id: bb, node: "10.0.0.9:9001", role: replica, master_id: aa, observers: 5, answered: 1 }
        - { id: cc, node: "10.0.0.7:9001", role: master, slot_count: 20, observers: 5, answered: 0, fail_votes: 0,
            pfail_votes: 0 }
      ghost_member: [{ id: aa, observers: 5, slot_count: 10 }]
      replication: [{ node: "10.0.0.9:9001", role: slave, master_host: "10.0.0.5", master_port: 9001 }]
      host: [{ machine: db9, addresses: "127.0.0.1 10.0.0.9 10.0.0.5" }]
      host_process: [{ node: "10.0.0.9:9001", machine: db9 }]
      node: [{ node: "10.0.0.9:9001", host: "10.0.0.9" }]
      alias: [{ address: "10.0.0.7:9001", node: "10.0.0.9:9001" }]
    expect: [{ id: aa, twin: db9, twin_address: "10.0.0.5", twin_port: 9001 }, { id: cc, other: "10.0.0.9:9001" }]
  - name: an old id without slots
    given:
      member: [{ id: aa, node: node aa, role: master, slot_count: 0, observers: 5 }]
      ghost_member: [{ id: aa, observers: 5, slot_count: 0 }]
    expect: []
  - name: it was reset, and is alone at its address
    given:
      member:
        - { id: aa, node: node aa, role: master, slot_count: 10, observers: 5 }
        - { id: bb, node: "127.0.0.1:9002", role: replica, master_id: aa }
      ghost_member: [{ id: aa, observers: 5, slot_count: 10 }]
      replication: [{ node: "127.0.0.1:9002", role: slave, master_host: "127.0.0.1", master_port: 9001 }]
      node: [{ node: "127.0.0.1:9001", host: "127.0.0.1", port: 9001, known_nodes: 1 }]
    expect: []
  - name: a master without replicas has restarted without its nodes.conf
    given:
      member: [{ id: aa, node: node aa, role: master, slot_count: 10, observers: 2 }]
      ghost_member: [{ id: aa, observers: 2, slot_count: 10 }]
      node: [{ node: "h:9001", host: h, port: 9001, known_nodes: 1 }]
    expect: []
  - name: nodes that know nobody are elsewhere
    given:
      member:
        - { id: aa, node: node aa, role: master, slot_count: 10, observers: 5 }
        - { id: bb, node: "127.0.0.1:9002", role: replica, master_id: aa }
      ghost_member: [{ id: aa, observers: 5, slot_count: 10 }]
      replication: [{ node: "127.0.0.1:9002", role: slave, master_host: "127.0.0.1", master_port: 9001 }]
      node:
        - { node: "127.0.0.1:9001", host: "127.0.0.1", port: 9001, known_nodes: 6 }
        - { node: "127.0.0.1:9007", host: "127.0.0.1", port: 9007, known_nodes: 1 }
        - { node: "h:9001", host: h, port: 9001, known_nodes: 1 }
    expect: [{ id: aa }]
  - name: a pasted view lists a master as noaddr
    given: { reported_fault: [{ node: "h:1", kind: owner-without-address, peer: a, slots: "0-9" }, { kind: other }] }
    expect: [{ case: reported, node: "h:1" }]
  - name: one node is bound to another address, one refuses both ports, one is behind a firewall
    given:
      member:
        - { id: aa, node: "a:1", observers: 2, elsewhere: 1 }
        - { id: bb, node: "b:1", observers: 2, elsewhere: 1 }
        - { id: cc, node: "c:1", observers: 2, elsewhere: 1 }
        - { id: dd, node: "d:1", observers: 2, elsewhere: 1 }
      node: [{ node: "a:1", host: a, port: 1 }, { node: "b:1", host: b, port: 1 }, { node: "c:1", host: c, port: 1 }]
      host: [{ machine: db1, addresses: "a x" }]
      listener:
        - { machine: db1, address: x, port: 1 }
        - { machine: b, address: 127.0.0.1, port: 25 }
        - { machine: b, address: y, port: 1, node: "y:1" }
        - { machine: c, address: c, port: 1 }
        - { machine: c, address: "::", port: 1 }
      broken_connection:
        - { origin: "e:1", target: "a:1", purpose: bus, result: refused }
        - { origin: "f:1", target: "a:1", purpose: bus, result: refused }
        - { origin: "e:1", target: "b:1", purpose: bus, result: refused }
        - { origin: "f:1", target: "b:1", purpose: bus, result: refused }
        - { origin: "e:1", target: "c:1", purpose: bus, result: refused }
        - { origin: "f:1", target: "c:1", purpose: bus, result: refused }
        - { origin: rcdoctor, target: "b:1", purpose: bus, result: refused }
        - { origin: rcdoctor, target: "b:1", purpose: client, result: refused }
        - { origin: rcdoctor, target: "c:1", purpose: bus, result: timed_out }
        - { origin: rcdoctor, target: "c:1", purpose: client, result: refused }
    expect: [{ id: aa, how: bound_elsewhere }, { id: bb, how: refused }, { id: cc, how: unreachable }]
  - name: two masters without an address, one announcing loopback and one the address of another node
    given:
      member:
        - { id: aa, role: master }
        - { id: bb, role: master }
        - { id: cc, node: "c:1", role: replica, master_id: aa }
        - { id: dd, node: "d:1", role: replica, master_id: bb }
      ghost_member: [{ id: aa, slot_count: 10 }, { id: bb, slot_count: 10 }]
      replication:
        - { node: "c:1", master_host: 127.0.0.1, master_port: 1 }
        - { node: "d:1", master_host: c, master_port: 1 }
      host: [{ machine: db3, addresses: "127.0.0.1 c" }, { machine: db4, addresses: "127.0.0.1 d" }]
      host_process: [{ node: "c:1", machine: db3 }, { node: "d:1", machine: db4 }]
      node: [{ node: "c:1", host: c }, { node: "d:1", host: d }]
      cluster_info: [{ node: "c:1", slots_fail: 0 }]
    expect: [{ id: aa, how: loopback, twin: null }, { id: bb, how: other_node, address: "c:1", twin: null }]
  - name: the slots of the old id are down, so the node has lost its identity
    given:
      member: [{ id: aa, role: master }]
      ghost_member: [{ id: aa, slot_count: 10 }]
      cluster_info: [{ node: "c:1", slots_fail: 10 }]
    expect: []
  - name: another node has taken the address of a failed one, and a third is unreachable from here
    given:
      member:
        - { id: aa, node: "a:1", observers: 5, answered: 0, fail_votes: 5, pfail_votes: 0 }
        - { id: bb, node: "b:1", observers: 5, answered: 1, fail_votes: 0, pfail_votes: 0 }
        - { id: cc, node: "c:1", observers: 5, answered: 0, fail_votes: 0, pfail_votes: 0 }
      alias: [{ address: "a:1", node: "b:1" }]
    expect: []
  - name: through a tunnel, the only node that responds has one broken link
    given:
      member: [{ id: bb, node: "b:1", elsewhere: 1, observers: 1 }]
      broken_connection: [{ origin: "a:1", target: "b:1", purpose: bus }]
    expect: []
  - name: a master has lost its nodes.conf, and was added again with CLUSTER MEET
    given:
      ghost_member: [{ id: old, slot_count: 5461 }]
      member: [{ id: old }, { id: rr, node: "h:4", role: replica, master_id: old }]
      replication: [{ node: "h:4", master_host: h, master_port: 1 }]
      node: [{ node: "h:1", host: h, port: 1, role: master, slots_owned: 0, known_nodes: 7 }]
    expect: []
