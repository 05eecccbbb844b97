tests:
  - name: moved, and the others do not know
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "10.0.0.8:9001", own: 0, observers: 5, result: timed_out }
        - { id: aa, node: "h:9001", address: "h:9001", own: 1, observers: 1 }
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered }
        - { node: "h:9002", host: h, port: 9002, state: answered }
    expect: [{ node: "h:9001", claimed: "10.0.0.8:9001", living: "h:9002" }]
  - name: both addresses are the same node
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "10.0.0.8:9001", own: 0, observers: 5, result: same_node, answers_id: aa }
        - { id: aa, node: "h:9001", address: "h:9001", own: 1, observers: 1 }
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
    expect: []
  - name: all agree on one address
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "h:9001", own: 0, observers: 5, result: timed_out }
        - { id: aa, node: "h:9001", address: "h:9001", own: 1, observers: 1 }
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
    expect: []
  - name: it listens on loopback only
    given:
      address_claim:
        - { id: aa, node: "127.0.0.1:9001", address: "10.0.0.1:9001", own: 0, observers: 5, result: refused }
        - { id: aa, node: "127.0.0.1:9001", address: "127.0.0.1:9001", own: 1, observers: 1 }
      node: [{ node: "127.0.0.1:9001", state: answered }, { node: "h:9002", state: answered }]
      config: [{ node: "127.0.0.1:9001", name: bind, origin: live, value: 127.0.0.1 }]
    expect: []
  - name: Valkey announces that address for clients
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "10.0.0.1:9555", own: 0, observers: 5, result: refused }
        - { id: aa, node: "h:9001", address: "h:9001", own: 1, observers: 1 }
      node: [{ node: "h:9001", state: answered }, { node: "h:9002", state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-client-port, origin: live, value: "9555" }]
    expect: []
  - name: only its file, another setting or another node has such an address
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "10.0.0.8:9001", own: 0, observers: 5, result: refused }
        - { id: aa, node: "h:9001", address: "h:9001", own: 1, observers: 1 }
      node: [{ node: "h:9001", state: answered }, { node: "h:9002", state: answered }]
      config:
        - { node: "h:9001", name: bind, origin: /c, value: 127.0.0.1 }
        - { node: "h:9001", name: bind-source-addr, origin: live, value: 127.0.0.1 }
        - { node: "h:9002", name: bind, origin: live, value: 127.0.0.1 }
        - { node: "h:9001", name: cluster-announce-client-ipv4, origin: /c, value: 10.0.0.8 }
        - { node: "h:9001", name: cluster-announce-client-ipv4, origin: live, value: out }
        - { node: "h:9001", name: cluster-announce-hostname, origin: live, value: 10.0.0.8 }
        - { node: "h:9002", name: cluster-announce-client-ipv4, origin: live, value: 10.0.0.8 }
    expect: [{ node: "h:9001" }]
  - name: two masters have swapped their addresses; two others share one, and one was reset
    given:
      node_view:
        - { subject_id: a, health: noaddr, observers: 1 }
        - { subject_id: a, health: ok, observers: 4 }
        - { subject_id: c, health: noaddr, observers: 5 }
        - { subject_id: d, health: noaddr, observers: 5 }
        - { subject_id: e, health: noaddr, observers: 5 }
      node:
        - { node: "h:1", id: a, known_nodes: 6, slots_owned: 9 }
        - { node: "h:3", id: c, known_nodes: 6 }
        - { node: "h:4", id: d, known_nodes: 1 }
        - { node: "h:5", id: e, known_nodes: 6 }
      address_claim:
        - { id: a, own: 1, address: "h:1" }
        - { id: c, own: 1, address: "h:5" }
        - { id: e, own: 1, address: "h:5" }
        - { id: c, own: 0, address: "h:3" }
        - { id: d, own: 1, address: "h:4" }
    expect: [{ case: noaddr, node: "h:1", observers: 1 }]
  - name: the others have two old addresses for a node, and none of them answers
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "10.0.0.8:1", own: 0, result: timed_out }
        - { id: aa, node: "h:1", address: "10.0.0.7:1", own: 0 }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
        - { id: bb, node: "h:2", address: "10.0.0.8:2", own: 0, result: timed_out }
        - { id: bb, node: "h:2", address: "h:2", own: 1 }
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: refused }]
    expect: [{ node: "h:1", own_address: "h:1", living: null }]
  - name: it announces a Service that does not work
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "10.96.0.1:9001", own: 0, observers: 5, result: timed_out }
        - { id: aa, node: "h:9001", address: "h:9001", own: 1, observers: 1 }
      node: [{ node: "h:9001", state: answered }]
      pod_service: [{ node: "h:9001", address: "10.96.0.1:9001", fault: no_pod }]
    expect: []
  - name: from a management network, the address that the peers reach is not stale, but one that they have lost is
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "10.0.0.9:1", own: 0, observers: 6, result: timed_out }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
        - { id: bb, node: "h:2", address: "10.0.0.9:2", own: 0, observers: 6, result: timed_out }
        - { id: bb, node: "h:2", address: "h:2", own: 1 }
        - { id: cc, node: "h:3", address: "10.0.0.9:3", own: 0, observers: 6, result: timed_out }
        - { id: cc, node: "h:3", address: "h:3", own: 1 }
        - { id: dd, node: "h:4", address: "10.0.0.9:4", own: 0, observers: 1, result: timed_out }
        - { id: dd, node: "h:4", address: "h:4", own: 1 }
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", state: answered }
        - { node: "h:3", state: answered }
        - { node: "h:4", state: answered }
      member:
        - { id: aa, node: "h:1", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }
        - { id: bb, node: "h:2", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 5 }
        - { id: cc, node: "h:3", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }
        - { id: dd, node: "h:4", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 1 }
      bus_silence: [{ observer: "h:2", node: "h:3" }]
    expect: [{ node: "h:2" }, { node: "h:3" }, { node: "h:4" }]
  - name: one node announces the address that the others use, and another has moved
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "10.0.0.9:1", own: 0, result: timed_out }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
        - { id: bb, node: "h:2", address: "10.0.0.9:2", own: 0, result: timed_out }
        - { id: bb, node: "h:2", address: "h:2", own: 1 }
      node: [{ node: "h:1", port: 1, state: answered }, { node: "h:2", port: 2, state: answered }]
      config: [{ node: "h:1", name: cluster-announce-ip, value: 10.0.0.9, origin: live }]
    expect: [{ node: "h:2" }]
  - name: a peer on the same host has recorded the first address of bind
    given:
      node:
        - { node: "10.0.0.1:1", host: 10.0.0.1, port: 1, state: answered, version_num: 60206, forwarded: 0 }
        - { node: "10.0.0.1:2", host: 10.0.0.1, port: 2, state: answered, version_num: 60206, forwarded: 0 }
      config: [{ node: "10.0.0.1:1", origin: live, name: bind, value: "127.0.0.1 10.0.0.1" }]
      address_claim:
        - { id: a, node: "10.0.0.1:1", address: "10.0.0.1:1", own: 1, answers_id: a }
        - { id: a, node: "10.0.0.1:1", address: "127.0.0.1:1", own: 0, result: refused }
    expect: []
  - name: the node announces a wrong port on purpose
    given:
      node: [{ node: "h:1", host: 10.0.0.1, port: 1, state: answered }, { node: "h:2", state: answered }]
      config: [{ node: "h:1", origin: live, name: cluster-announce-port, value: "9" }]
      address_claim:
        - { id: a, node: "h:1", address: "h:1", own: 1, answers_id: a }
        - { id: a, node: "h:1", address: "10.0.0.1:9", own: 0, result: refused }
    expect: []
  - name: on the node's own host, its host name resolves to 127.0.1.1
    given:
      node: [{ node: "10.0.0.1:1", state: answered }, { node: "10.0.0.2:1", state: answered }]
      address_claim:
        - { id: a, node: "10.0.0.1:1", address: "10.0.0.1:1", own: 1, answers_id: a }
        - { id: a, node: "10.0.0.1:1", address: "n1.example:1", own: 0, result: refused }
    expect: []
  - name: all nodes have moved, and the only one that is scanned still lists its own old address
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "10.0.0.9:1", own: 0, observers: 1, result: timed_out }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
      node: [{ node: "h:1", state: answered }]
      member: [{ id: aa, node: "h:1", observers: 0, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
    expect: [{ node: "h:1" }]
  - name: one peer reaches the node over a network that rcdoctor can't reach
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "10.0.0.9:1", own: 0, observers: 1, result: unreachable }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      member: [{ id: aa, node: "h:1", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
    expect: []
