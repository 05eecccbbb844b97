tests:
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
