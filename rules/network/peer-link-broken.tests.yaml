tests:
  - name: a firewall between two hosts, in one direction
    given:
      broken_connection:
        - { origin: "h:9001", target: "h:9005", purpose: bus, layer: packets, result: timed_out, since_seconds: 62,
            source: x, text: t }
      member: [{ id: ee, node: "h:9005", observers: 5 }]
      node: [{ node: "h:9005", host: h, port: 9005, state: answered }]
    expect: [{ observer: "h:9001", node: "h:9005", bus_port: 19005, how: no_connection }]
  - name: an old ping proves nothing about a node that has restarted since
    given:
      broken_connection:
        - { origin: "h:1", target: "h:2", purpose: bus, layer: data }
        - { origin: "h:1", target: "h:3", purpose: bus, layer: data }
      bus_silence:
        - { observer: "h:1", node: "h:2", ping_age_ms: 60000, lasting: 1 }
        - { observer: "h:1", node: "h:3", ping_age_ms: 60000, lasting: 1 }
      member: [{ node: "h:2", observers: 5 }, { node: "h:3", observers: 5 }]
      node: [{ node: "h:2", state: answered, uptime_seconds: 900 }, { node: "h:3", state: answered, uptime_seconds: 0 }]
    expect: [{ node: "h:2", lasting: 1 }, { node: "h:3", lasting: 0 }]
  - name: large packets are lost
    given:
      broken_connection:
        - { origin: "h:9001", target: "h:9005", purpose: bus, layer: data, result: silent, holds: packets, source: x,
            text: t }
      member: [{ id: ee, node: "h:9005", observers: 5 }]
      node: [{ node: "h:9005", host: h, port: 9005, bus_port: 7, state: answered }]
    expect: [{ bus_port: 7, how: packets_lost }]
  - name: most have lost it, another finding
    given:
      broken_connection:
        - { origin: "h:9001", target: "h:9005", purpose: bus, layer: data, result: silent }
        - { origin: "h:9002", target: "h:9005", purpose: bus, layer: data, result: silent }
      member: [{ id: ee, node: "h:9005", observers: 3 }]
      node: [{ node: "h:9005", host: h, port: 9005, state: answered }]
    expect: []
  - name: the observer has lost most others, another finding
    given:
      broken_connection:
        - { origin: "h:9001", target: "h:9002", purpose: bus, layer: data, result: silent }
        - { origin: "h:9001", target: "h:9003", purpose: bus, layer: data, result: silent }
      member: [{ id: bb, node: "h:9002", observers: 3 }, { id: cc, node: "h:9003", observers: 3 }]
      node: [{ node: "h:9002", state: answered }, { node: "h:9003", state: answered }]
    expect: []
  - name: a replica can't reach its master
    given:
      broken_connection: [{ origin: "h:9001", target: "h:9005", purpose: bus, layer: data, result: silent }]
      member: [{ id: ee, node: "h:9005", observers: 5 }]
      node: [{ node: "h:9005", state: answered }]
      replica_link: [{ node: "h:9001", master: "h:9005", status: down }]
    expect: [{ case: same_shard, how: no_pong }]
  - name: in a capture, one direction is dropped
    given:
      connect_failure:
        - { client: a, server: "b:2", server_host: b, node: "b:1", outcome: unanswered, bus: 1, syns: 3, count: 1,
            first_frame: 5 }
      bus_message: [{ sender: "b:1", source: b, destination: a, type: PING, last_frame: 90 }]
      flow: [{ kind: bus, client_host: c, server: "b:2", handshake: answered, first_frame: 80, last_frame: 90 }]
    expect: [{ case: capture, node: "b:1", host: a, outcome: unanswered }]
  - name: in a capture, it is refused after it worked, while other ports answer and other attempts fail
    given:
      connect_failure:
        - &refused { client: a, server: "b:2", server_host: b, node: "b:1", bus: 1, count: 5, first_frame: 5 }
        - { client: c, server: "d:2" }
        - { client: d, server: "b:2" }
      bus_message: [&ping { sender: "b:1", source: b, destination: a, type: PING, last_frame: 90 }]
      flow:
        - &other { kind: bus, client_host: c, server: "b:2", handshake: answered, first_frame: 1, last_frame: 90 }
        - { client_host: a, server: "b:2", handshake: answered, first_frame: 4 }
        - { client_host: a, server: "b:2", handshake: missed, first_frame: 80 }
        - { client_host: a, server: "b:3", handshake: answered, first_frame: 80 }
    expect: [{ node: "b:1", host: a }]
  - name: in a capture, the node has stopped pinging this host, and only its neighbour on that host still does
    given:
      connect_failure: [*refused]
      bus_message:
        - { sender: "b:1", source: b, destination: a, type: PING, last_frame: 4 }
        - { sender: "b:1", source: b, destination: a, type: PONG, last_frame: 90 }
        - { sender: "b:1", source: b, destination: c, type: PING, last_frame: 90 }
        - { sender: "b:3", source: b, destination: a, type: PING, last_frame: 90 }
      flow: [*other]
    expect: []
  - name: in a capture, the node announces an address that is not its own
    given:
      connect_failure: [*refused]
      bus_message: [{ sender: "b:1", source: x, destination: a, type: PING, last_frame: 90 }]
      flow: [*other]
    expect: []
  - name: in a capture, the node was down for a while
    given:
      connect_failure: [*refused]
      bus_message: [*ping]
      flow: [*other, { client_host: a, server: "b:2", handshake: answered, first_frame: 80 }]
    expect: []
  - name: in a capture, a few refusals, and failures at a client port
    given:
      connect_failure:
        - { client: a, server: "b:2", server_host: b, node: "b:1", bus: 1, count: 3, first_frame: 5 }
        - { client: a, server: "b:2", server_host: b, node: "b:1", bus: 0, count: 9, first_frame: 5 }
      bus_message: [*ping]
      flow: [*other]
    expect: []
  - name: in a capture, no other node gets through to that port any more
    given:
      connect_failure: [*refused, { client: c, server: "b:2" }]
      bus_message: [*ping]
      flow:
        - *other
        - { kind: bus, client_host: d, server: "b:2", last_frame: 5 }
        - { kind: bus, client_host: d, server: "b:3", last_frame: 90 }
        - { kind: tls, client_host: e, server: "b:2", last_frame: 90 }
    expect: []
  - name: their replication works, that of another pair does not, and the port is closed from here too
    given:
      broken_connection:
        - { origin: "h:1", target: "h:5", purpose: bus, layer: packets }
        - { origin: rcdoctor, target: "h:5", purpose: bus, layer: packets }
      member: [{ node: "h:1", observers: 5 }, { node: "h:5", observers: 5 }]
      node: [{ node: "h:1", port: 1, state: answered }, { node: "h:5", port: 5, state: answered }]
      replica_link: [{ node: "h:1", master: "h:5", status: up }, { node: "h:2", master: "h:3", status: down }]
    expect: [{ observer: "h:1", bus_port: 10005, case: null }]
