tests:
  - name: three probes
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", unanswered_probes: 3, one_sided: 0, stream: 2,
            last_frame: 50 }
        - { kind: resp, client_host: h9, server: "h1:7001", unanswered_probes: 2, one_sided: 0, stream: 3,
            last_frame: 40 }
    expect: [{ server: "h1:7001", client: h9, probes: 3, connections: 2, frame: 40 }]
  - name: requests go out again and again, while others are answered
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", unanswered: 2, client_unheard_s: 6.5, one_sided: 1,
            stream: 2, last_frame: 50 }
        - { kind: resp, client_host: h8, server: "h1:7001", one_sided: 0, stream: 3, last_frame: 90 }
    expect: [{ server: "h1:7001", client: h9, requests: 2, seconds: 6 }]
  - name: one probe, a packet that was lost, a capture of one direction only
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", unanswered_probes: 1, client_unheard_s: 0.4, one_sided: 0,
            stream: 2, last_frame: 50 }
        - { kind: resp, client_host: h8, server: "h2:7001", unanswered_probes: 9, client_unheard_s: 9.0, one_sided: 1,
            stream: 2, last_frame: 50 }
    expect: []
  - name: a subscriber that does not read
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", unanswered_probes: 3, client_zero_windows: 3, one_sided: 0,
            stream: 2, last_frame: 50 }
    expect: []
  - name: a node that another does not hear
    given:
      flow:
        - { kind: bus, client_host: h9, server: "h1:17001", unanswered_probes: 3, one_sided: 0, stream: 2,
            last_frame: 50 }
    expect: []
  - name: no newer connection of this client to this server works, and other attempts fail differently
    given:
      flow:
        - { client_host: c, server: "h:1", replies: 9, handshake: answered, first_frame: 10, client_unheard_s: 0.1,
            kind: resp, one_sided: 0, unanswered_probes: 3 }
        - { client_host: c, server: "h:2", replies: 9, handshake: answered, first_frame: 50, client_unheard_s: 0.1 }
        - { client_host: d, server: "h:1", replies: 9, handshake: answered, first_frame: 50, client_unheard_s: 0.1 }
        - { client_host: c, server: "h:1", replies: 0, handshake: answered, first_frame: 50, client_unheard_s: 0.1 }
        - { client_host: c, server: "h:1", replies: 9, handshake: missed, first_frame: 50, client_unheard_s: 0.1 }
        - { client_host: c, server: "h:1", replies: 9, handshake: answered, first_frame: 50, client_unheard_s: 1.5 }
      connect_failure:
        - { client: c, server: "h:2", outcome: unanswered, syns: 4 }
        - { client: c, server: "h:1", outcome: refused, syns: 4 }
        - { client: c, server: "h:1", outcome: unanswered, syns: 1 }
    expect: [{ client: c, why: unknown }]
  - name: one connection recovered, one died with its host, and one was replaced
    given:
      flow:
        - { kind: resp, client_host: a, server: "h:1", one_sided: 0, client_unheard_s: 3, unheard_frame: 20,
            unanswered: 0 }
        - { kind: resp, client_host: b, server: "h:1", one_sided: 0, client_unheard_s: 3, unheard_frame: 40,
            unanswered: 1 }
        - { kind: resp, client_host: c, server: "h:1", one_sided: 0, client_unheard_s: 3, unheard_frame: 20,
            unanswered: 1 }
        - { client_host: a, server: "h:1", replies: 9, handshake: answered, first_frame: 30, client_unheard_s: 0 }
        - { client_host: b, server: "h:1", replies: 9, handshake: answered, first_frame: 30, client_unheard_s: 0 }
        - { client_host: c, server: "h:1", replies: 9, handshake: answered, first_frame: 30, client_unheard_s: 0 }
    expect: [{ client: a, why: unknown }, { client: b, why: unknown }, { client: c, why: forgotten }]
