tests:
  - name: a firewall before the client port
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: packets, result: timed_out, source: x }
      member: [{ node: "h:7000", observers: 5, elsewhere: 1 }]
      node: [{ node: "h:7000", host: h, port: 7000, state: timed_out }]
      probe: [{ kind: bus-port, node: "h:7000", result: open }]
    expect: [{ node: "h:7000", how: client_port }]
  - name: bound to another address
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: packets, result: refused, source: x }
      member: [{ node: "h:7000", observers: 5, elsewhere: 1 }]
      node: [{ node: "h:7000", host: h, port: 7000, state: refused }]
    expect: [{ node: "h:7000", how: refused }]
  - name: down for the others as well
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: packets, result: refused, source: x }
      member: [{ node: "h:7000", observers: 5, elsewhere: 0 }]
      node: [{ node: "h:7000", host: h, port: 7000, state: refused }]
    expect: []
  - name: a cluster in containers, scanned through one published port
    given:
      broken_connection:
        - { origin: rcdoctor, target: "in:2", purpose: client, layer: packets, result: timed_out, source: x }
      member: [{ node: "in:2", elsewhere: 1, observers: 1 }]
      node: [{ node: "in:2", state: timed_out }, { node: "out:1", state: answered, seed: 1 }]
      probe: [{ kind: announced-address, node: "out:1", target: "in:1", ok: 0 }]
    expect: [{ how: internal }]
  - name: in a capture, an internal address
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: moved, slot: 5, target: "172.17.0.2:7001", count: 3, first_frame: 5 }
      connect_failure:
        - { client: h9, server: "172.17.0.2:7001", outcome: unanswered, count: 4, first_frame: 6, last_frame: 12 }
    expect:
      - { case: capture, node: "172.17.0.2:7001", sender: "h1:7001", client: h9, clients: 1, outcome: unanswered,
          attempts: 4 }
  - name: a replica announces a name that does not resolve
    given:
      broken_connection: [{ origin: rcdoctor, target: "gone:1", purpose: client, layer: name, result: unresolvable }]
      member: [{ node: "gone:1", elsewhere: 1, observers: 1 }]
      node: [{ node: "gone:1", host: gone, port: 1, state: unresolvable }]
    expect: [{ case: name, host: gone }]
  - name: in a capture, another client, another address, before the redirection
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: moved, slot: 5, target: "172.17.0.2:7001", count: 3, first_frame: 50 }
      connect_failure:
        - { client: h8, server: "172.17.0.2:7001", outcome: unanswered, count: 4, first_frame: 60, last_frame: 70 }
        - { client: h9, server: "172.17.0.3:7001", outcome: unanswered, count: 4, first_frame: 60, last_frame: 70 }
        - { client: h9, server: "172.17.0.2:7001", outcome: refused, count: 4, first_frame: 6, last_frame: 7 }
    expect: []
  - name: in a capture, a restart
    given:
      redirect: [{ client: h9, node: "h1:7001", kind: moved, slot: 5, target: "h2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: h9, server: "h2:7001", outcome: refused, count: 2, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: h9, server: "h2:7001", handshake: answered, first_frame: 13 }]
    expect: []
  - name: in a capture, three attempts
    given:
      redirect: [{ client: h9, node: "h1:7001", kind: moved, slot: 5, target: "h2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: h9, server: "h2:7001", outcome: refused, count: 3, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: h9, server: "h2:7001", handshake: answered, first_frame: 13 }]
    expect: [{ node: "h2:7001" }]
  - name: in a capture, one attempt fails, and what connects is another client, another port or earlier
    given:
      redirect: [{ client: c, node: "h:1", target: "h:2", first_frame: 5 }]
      connect_failure: [{ client: c, server: "h:2", outcome: refused, count: 1, first_frame: 6, last_frame: 12 }]
      flow:
        - { client_host: d, server: "h:2", handshake: answered, first_frame: 13 }
        - { client_host: c, server: "h:3", handshake: answered, first_frame: 13 }
        - { client_host: c, server: "h:2", handshake: missed, first_frame: 13 }
        - { client_host: c, server: "h:2", handshake: answered, first_frame: 4 }
    expect: [{ node: "h:2" }]
  - name: one node is unreachable from here, the seed announces a working address, and other links fail too
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:2", purpose: client, result: timed_out }
        - { origin: rcdoctor, target: "h:2", purpose: bus, result: timed_out }
        - { origin: rcdoctor, target: "h:3", purpose: client, result: refused }
      member: [{ node: "h:2", elsewhere: 1, observers: 1 }, { node: "h:3", elsewhere: 1, observers: 0 }]
      node:
        - { node: "h:1", state: answered, seed: 1 }
        - { node: "h:2", state: timed_out }
        - { node: "h:3", state: refused }
      probe:
        - { kind: announced-address, node: "h:1", ok: 1 }
        - { kind: announced-address, node: "h:2", ok: 0 }
        - { kind: bus-port, node: "h:1", ok: 0, result: timed_out }
    expect: [{ node: "h:2", how: no_answer, bus: null }]
  - name: in a capture, another client writes there meanwhile
    given:
      redirect: &moved [{ client: c, node: "h:1", target: "h:2", first_frame: 5 }]
      connect_failure: &failure [{ client: c, server: "h:2", count: 4, first_frame: 6, last_frame: 12 }]
      traffic_command: [{ client: d, node: "h:2", writes: 1, replies: 9, errors: 0, first_frame: 1, last_frame: 20 }]
    expect: []
  - name: in a capture, other clients only read there, get errors, or write before or after
    given:
      redirect: *moved
      connect_failure: *failure
      traffic_command:
        - { client: c, node: "h:2", writes: 1, replies: 9, errors: 0, first_frame: 1, last_frame: 20 }
        - { client: d, node: "h:2", writes: 0, replies: 9, errors: 0, first_frame: 1, last_frame: 20 }
        - { client: e, node: "h:2", writes: 1, replies: 9, errors: 9, first_frame: 1, last_frame: 20 }
        - { client: f, node: "h:2", writes: 1, replies: 9, errors: 0, first_frame: 1, last_frame: 4 }
        - { client: g, node: "h:2", writes: 1, replies: 9, errors: 0, first_frame: 15, last_frame: 20 }
    expect: [{ node: "h:2" }]
  - name: in a capture, a loopback address works only for a client on that host
    given:
      redirect: [{ client: c, node: "h:1", target: "127.0.0.1:2", first_frame: 5 }]
      connect_failure: [{ client: c, server: "127.0.0.1:2", count: 4, first_frame: 6, last_frame: 12 }]
      traffic_command:
        - { client: d, node: "127.0.0.1:2", writes: 1, replies: 9, errors: 0, first_frame: 1, last_frame: 20 }
    expect: [{ node: "127.0.0.1:2" }]
  - name: in a capture, a slot map names an internal address, and one that has answered before
    given:
      traffic_slot_map:
        - { client: c, node: "h:1", target: "i:1", first_frame: 5 }
        - { client: c, node: "h:1", target: "i:2", first_frame: 5 }
      connect_failure:
        - { client: c, server: "i:1", bus: 0, count: 1, first_frame: 6, last_frame: 6 }
        - { client: c, server: "i:2", bus: 0, count: 1, first_frame: 7, last_frame: 7 }
      flow: [{ server: "i:1", server_bytes: 0 }, { server: "i:2", server_bytes: 9 }]
    expect: [{ case: capture, node: "i:1" }]
  - name: in a capture, the bus ports of two nodes fail, too, and only one of them is still heard
    given:
      redirect:
        - { client: c, node: "h:1", target: "h:2", first_frame: 5 }
        - { client: c, node: "h:1", target: "h:3", first_frame: 5 }
      connect_failure:
        - { client: c, server: "h:2", bus: 0, count: 4, first_frame: 6, last_frame: 12 }
        - { client: c, server: "h:3", bus: 0, count: 4, first_frame: 6, last_frame: 12 }
        - { client: h, server: "h:10002", bus: 1, node: "h:2", first_frame: 4 }
        - { client: h, server: "h:10003", bus: 1, node: "h:3", first_frame: 4 }
      bus_node: [{ node: "h:2", last_frame: 2 }, { node: "h:3", last_frame: 30 }]
    expect: [{ node: "h:3" }]
  - name: in a capture, a loopback address for a remote client, for local ones, and for one that maps addresses
    given:
      traffic_slot_map:
        - { client: c, node: "h:1", target: "127.0.0.1:1", target_host: 127.0.0.1, first_frame: 5 }
        - { client: h, node: "h:2", target: "127.0.0.1:1", target_host: 127.0.0.1, first_frame: 5 }
        - { client: 127.0.0.1, node: "127.0.0.2:3", target: "127.0.0.1:1", target_host: 127.0.0.1, first_frame: 5 }
        - { client: d, node: "h:4", target: "127.0.0.1:1", target_host: 127.0.0.1, first_frame: 5 }
        - { client: c, node: "h:5", target: "h:1", target_host: h, first_frame: 5 }
      flow: [{ client_host: d, served: 3 }, { client_host: c, served: 0 }]
    expect: [{ case: loopback, node: "h:1" }]
  - name: a master and a replica are blocked, while another node responds at its announced address
    given:
      broken_connection:
        - { origin: rcdoctor, target: "b:1", purpose: client, layer: packets, result: timed_out }
        - { origin: rcdoctor, target: "c:1", purpose: client, layer: packets, result: timed_out }
      member:
        - { node: "b:1", role: master, elsewhere: 1, observers: 1 }
        - { node: "c:1", role: replica, elsewhere: 1, observers: 1 }
      node: [{ node: "a:1", forwarded: 0 }, { node: "b:1" }, { node: "c:1" }]
      outlook: [{ question: clients, node: "b:1", obstacle: no_route, mitigated: 0 }]
    expect: [{ node: "b:1", severity: null }, { node: "c:1", severity: warning, client_effect: none }]
  - name: a healthy cluster is scanned through a tunnel and a management network
    given:
      broken_connection: [{ origin: rcdoctor, target: "b:1", purpose: client, layer: packets, result: timed_out }]
      member: [{ node: "b:1", role: master, elsewhere: 1, observers: 1 }]
      node: [{ node: "127.0.0.1:1", forwarded: 1 }, { node: "m:1", forwarded: 0 }, { node: "b:1" }]
      outlook: [{ question: clients, node: "b:1", obstacle: no_route, mitigated: 1 }]
    expect: [{ node: "b:1", severity: warning }]
  - name: a master responds to the scan, but not at its announced name; another one serves other hosts
    given:
      outlook:
        - { question: clients, node: "h:1", obstacle: no_route, value: "db1:1", detail: unresolvable, mitigated: 0 }
        - { question: clients, node: "h:2", obstacle: no_route, value: "in:2", detail: timed_out, mitigated: 1 }
        - { question: failover, node: "h:3", obstacle: no_route, value: "in:3", detail: timed_out, mitigated: 0 }
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
    expect:
      - { case: route, node: "h:1", address: "db1:1", sender: slot_map, severity: null }
      - { case: route, node: "h:2", severity: warning }
  - name: the Sentinels hear one master that this host can't reach, and not the other
    given:
      outlook:
        - { question: clients, node: "in:1", obstacle: no_route, value: "in:1", detail: unreachable, mitigated: 0 }
        - { question: clients, node: "in:2", obstacle: no_route, value: "in:2", detail: refused, mitigated: 0 }
      node: [{ node: "in:1", state: unreachable }, { node: "in:2", state: refused }]
      sentinel_master:
        - { node: "s:1", master: "in:1", down: 0, ok_reply_age_ms: 200 }
        - { node: "s:1", master: "in:2", down: 0, ok_reply_age_ms: 9000 }
    expect: [{ case: route, node: "in:1", sender: sentinel }]
  - name: in a capture, MOVED sends a remote client to loopback
    given:
      redirect: [{ client: "10.0.0.9", node: "10.0.0.1:1", target: "127.0.0.1:2", first_frame: 5 }]
    expect: [{ case: loopback, target: "127.0.0.1:2" }]
