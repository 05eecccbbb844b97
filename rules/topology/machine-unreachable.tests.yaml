tests:
  - name: a master's host is cut off
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: packets, result: timed_out, source: x }
      member: [{ node: "h:7000", id: aa, role: master, slot_count: 0, observers: 5, fail_votes: 5, pfail_votes: 0 }]
      node: [{ node: "h:7000", host: h, state: timed_out }, { node: "i:7000", state: answered }]
    expect: [{ node: "h:7000", votes: 5, seeing: 0, living: "i:7000" }]
  - name: the others hear it
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: packets, result: timed_out, source: x }
      member: [{ node: "h:7000", observers: 5, fail_votes: 0, pfail_votes: 1 }]
      node: [{ node: "h:7000", host: h, state: timed_out }]
    expect: []
  - name: the host is there, its server is not
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:7000", purpose: client, layer: packets, result: refused, source: x }
      member: [{ node: "h:7000", observers: 5, fail_votes: 5, pfail_votes: 0 }]
      node: [{ node: "h:7000", host: h, state: refused }]
    expect: []
  - name: the address of a container that has stopped
    given:
      broken_connection: [{ origin: rcdoctor, target: "a:1", purpose: client, layer: packets, result: unreachable }]
      member: [{ id: "1", node: "a:1", role: replica, slot_count: 0, observers: 2, fail_votes: 2, pfail_votes: 0 }]
      node: [{ node: "a:1", state: unreachable }, { node: "b:1", state: answered }, { node: "c:1", state: refused }]
      pod:
        - { node: "c:1", pod: c, namespace: n, container: c, restarts: 0, platform: docker, state: waiting }
        - { node: "a:1", pod: a, namespace: n, container: c, restarts: 0, platform: docker, state: exited }
        - { node: "b:1", pod: b, namespace: n, container: c, restarts: 0, platform: docker, state: running }
    expect: [{ node: "a:1", case: no_container, pod_node: "c:1" }]
  - name: a pasted pod shows nothing of the others, and an id without a successor is still missed
    given:
      broken_connection: [{ origin: rcdoctor, target: "a:1", purpose: client, layer: packets, result: unreachable }]
      member: [{ id: "1", node: "a:1", role: replica, slot_count: 0, observers: 2, fail_votes: 2, pfail_votes: 0 }]
      node: [{ node: "a:1", state: unreachable }]
      ghost_member: [{ id: "1" }]
      pod: [{ node: "b:1", pod: b, namespace: n, container: c, restarts: 0 }]
    expect: [{ node: "a:1", case: null }]
  - name: a replaced master, which applications cannot reach either
    given:
      broken_connection:
        - { target: "h:1", purpose: client, result: timed_out, origin: rcdoctor }
        - { target: "h:1", purpose: client, result: timed_out, origin: app }
      member: [{ node: "h:1", role: master, slot_count: 0, observers: 5, fail_votes: 5, pfail_votes: 0 }]
      node: [{ node: "h:1" }]
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:4", live_replicas: 0 }]
      probe:
        - { node: "h:1", kind: bus-port, result: timed_out }
        - { node: "h:2", kind: bus-port, result: open }
        - { node: "h:1", kind: announced-address, result: timed_out }
    expect: [{ node: "h:1", successor: "h:4", bus: timed_out }]
  - name: a client loses both nodes of a host, which comes back later
    given:
      connect_failure:
        - { client: c, server: "h:1", outcome: unanswered, syns: 4, first_frame: 50, last_frame: 70 }
      flow:
        - { client_host: c, server: "h:1", server_bytes: 9, first_frame: 1, last_frame: 20, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: c, server: "h:1", server_bytes: 9, first_frame: 2, last_frame: 60, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0, idle_seconds: 9 }
        - { client_host: c, server: "h:2", server_bytes: 9, first_frame: 3, last_frame: 60, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 5, unheard_frame: 45 }
        - { client_host: c, server: "h:1", server_bytes: 9, first_frame: 80, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: c, server: "o:1", server_bytes: 9, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
    expect: [{ case: from_clients, node: "h:1" }, { case: from_clients, node: "h:2" }]
  - name: a silent connection counts only if CLUSTERDOWN follows
    given:
      traffic_error: [{ code: CLUSTERDOWN, first_frame: 50 }, { code: ERR, first_frame: 80 }]
      flow:
        - { client_host: c, server: "j:1", server_bytes: 9, first_frame: 1, client_unheard_s: 0.4, unheard_frame: 9 }
        - { client_host: c, server: "h:1", server_bytes: 9, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 5, unheard_frame: 45 }
        - { client_host: c, server: "i:1", server_bytes: 9, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 5, unheard_frame: 60 }
        - { client_host: c, server: "o:1", server_bytes: 9, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
    expect: [{ case: from_clients, node: "h:1" }]
  - name: another port works, the host never answered before, it refuses, one SYN is lost, its bus is captured
    given:
      connect_failure:
        - { client: c, server: "h:1", outcome: unanswered, syns: 4, first_frame: 50, last_frame: 70 }
        - { client: c, server: "i:1", outcome: unanswered, syns: 4, first_frame: 50, last_frame: 70 }
        - { client: c, server: "j:1", outcome: refused, syns: 4, first_frame: 50, last_frame: 70 }
        - { client: c, server: "j:2", outcome: unanswered, syns: 1, first_frame: 50, last_frame: 70 }
        - { client: c, server: "k:1", outcome: unanswered, syns: 4, first_frame: 50, last_frame: 70 }
      flow:
        - { client_host: c, server: "h:2", server_bytes: 9, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: c, server: "i:1", server_bytes: 0, first_frame: 1, last_frame: 9, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: c, server: "i:1", server_bytes: 9, first_frame: 80, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: c, server: "j:1", server_bytes: 9, first_frame: 1, last_frame: 9, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: c, server: "k:10001", server_bytes: 9, first_frame: 1, last_frame: 9, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0, kind: bus }
    expect: []
  - name: the client itself is cut off
    given:
      connect_failure:
        - { client: c, server: "h:1", outcome: unanswered, syns: 4, first_frame: 50, last_frame: 70 }
      flow:
        - { client_host: c, server: "h:1", server_bytes: 9, first_frame: 1, last_frame: 9, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: c, server: "i:1", server_bytes: 9, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 5, unheard_frame: 45 }
        - { client_host: c, server: "j:1", server_bytes: 0, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
        - { client_host: d, server: "o:1", server_bytes: 9, first_frame: 1, last_frame: 90, unanswered: 0,
            server_unheard_s: 0, client_unheard_s: 0 }
    expect: []
  - name: through a tunnel, a stopped server and a healthy one both time out
    given:
      broken_connection:
        - { origin: rcdoctor, target: "b:1", purpose: client, result: timed_out }
        - { origin: rcdoctor, target: "c:1", purpose: client, result: timed_out }
      member:
        - { id: bb, node: "b:1", fail_votes: 1, pfail_votes: 0, observers: 1, elsewhere: 0 }
        - { id: cc, node: "c:1", fail_votes: 0, pfail_votes: 0, observers: 1, elsewhere: 1 }
      node: [{ node: "b:1" }, { node: "c:1" }]
    expect: [{ case: out_of_reach, node: "b:1" }]
  - name: the accept queue of a frozen server is full, and its bus port still accepts connections
    given:
      broken_connection: [{ origin: rcdoctor, target: "b:1", purpose: client, result: timed_out }]
      member: [{ id: bb, node: "b:1", fail_votes: 5, pfail_votes: 0, observers: 5 }]
      node: [{ node: "b:1" }]
      probe: [{ kind: bus-port, node: "b:1", result: open }]
    expect: []
  - name: in a capture, both nodes of a host are silent, and one has a client
    given:
      connect_failure:
        - { client: c, server: "h:1", server_host: h, bus: 0, outcome: unanswered, syns: 4, first_frame: 50 }
        - { client: g, node: "h:1", server_host: h, bus: 1, outcome: unanswered, syns: 5, first_frame: 40 }
        - { client: g, node: "h:2", server_host: h, bus: 1, outcome: unanswered, syns: 5, first_frame: 41 }
      flow: [{ client_host: g, server: "i:10001", server_bytes: 9, one_sided: 0, last_frame: 90 }]
    expect: [{ case: capture, node: "h:1", host: h, count: 5, first_frame: 40 }, { case: capture, node: "h:2" }]
  - name: in a capture, a replica's host stops acknowledging, while on another host only the bus port is silent
    given:
      connect_failure:
        - { client: g, node: "h:1", server_host: h, bus: 1, outcome: unanswered, syns: 5, first_frame: 40 }
        - { client: g, node: "i:1", server_host: i, bus: 1, outcome: unanswered, syns: 5, first_frame: 40 }
      flow:
        - { client_host: h, server: "g:1", kind: replication, client_unheard_s: 0, server_unheard_s: 3 }
        - { client_host: g, server: "i:10001", kind: bus, client_unheard_s: 3 }
        - { client_host: g, server: "j:10001", server_bytes: 9, one_sided: 0, last_frame: 90 }
    expect: [{ case: capture, node: "h:1" }]
  - name: in a capture, the node sends later, one SYN is lost, and the sender itself is cut off
    given:
      connect_failure:
        - { client: c, server: "h:1", server_host: h, bus: 0, outcome: unanswered, syns: 4, first_frame: 50 }
        - { client: g, node: "h:1", server_host: h, bus: 1, outcome: unanswered, syns: 5, first_frame: 40 }
        - { client: g, node: "h:2", server_host: h, bus: 1, outcome: unanswered, syns: 1, first_frame: 40 }
        - { client: k, node: "h:3", server_host: h, bus: 1, outcome: unanswered, syns: 5, first_frame: 40 }
      bus_node: [{ node: "h:1", last_frame: 90 }]
      flow: [{ client_host: g, server: "i:10001", server_bytes: 9, one_sided: 0, last_frame: 90 }]
    expect: []
