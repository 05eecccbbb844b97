tests:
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
  - name: it answered before, and later attempts fail, too
    given:
      connect_failure:
        - { node: "h:1", client: c, outcome: unanswered, first_frame: 50, syns: 4, server: "h:1" }
        - { node: "h:1", client: c, outcome: unanswered, first_frame: 50, syns: 4, server: "h:10001" }
      flow:
        - { client_host: c, server: "g:1", server_bytes: 9, one_sided: 0, last_frame: 90 }
        - { server: "h:1", handshake: answered, first_frame: 5 }
        - { server: "h:1", handshake: unanswered, first_frame: 60 }
    expect: [{ node: "h:1", case: capture }]
  - name: the capture shows no answers to this client at all
    given:
      connect_failure:
        - { node: "h:1", client: c, outcome: unanswered, first_frame: 50, syns: 4, server: "h:1" }
        - { node: "h:1", client: c, outcome: unanswered, first_frame: 50, syns: 4, server: "h:10001" }
      flow:
        - { client_host: c, server: "g:1", last_frame: 90, server_bytes: 0, one_sided: 0 }
        - { client_host: c, server: "g:1", last_frame: 90, server_bytes: 9, one_sided: 1 }
    expect: []
  - name: the capture ends after the first SYN to each port
    given:
      connect_failure:
        - { node: "h:1", client: c, outcome: unanswered, first_frame: 50, syns: 1, server: "h:1" }
        - { node: "h:1", client: c, outcome: unanswered, first_frame: 50, syns: 1, server: "h:10001" }
      flow: [{ client_host: c, server: "g:1", server_bytes: 9, one_sided: 0, last_frame: 90 }]
    expect: []
  - name: the bus port is silent, and so is a client's old connection to one node, but not to the other
    given:
      connect_failure:
        - { node: "h:1", client: c, outcome: unanswered, first_frame: 50, syns: 4, server: "h:10001", server_host: h }
        - { node: "i:1", client: c, outcome: unanswered, first_frame: 50, syns: 4, server: "i:10001", server_host: i }
      flow:
        - { client_host: c, server: "h:1", client_unheard_s: 3, unheard_frame: 40 }
        - { client_host: c, server: "i:1", client_unheard_s: 0.2, unheard_frame: 40 }
        - { client_host: c, server: "g:1", server_bytes: 9, one_sided: 0, last_frame: 90 }
    expect: [{ node: "h:1", host: h, first_frame: 40 }]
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
