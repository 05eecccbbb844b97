tests:
  - name: the others had declared it failed before it came back
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:00.500000Z", ended_at: "2026-12-17T10:00:01.200000Z", seconds: 0.7,
            was_up: 1, attempts: 9, requests: 0 }
      traffic_event: [{ kind: fail, subject: "h:1" }]
    expect: [{ node: "h:1" }]
  - name: a replica that is restarted in two seconds, and one that a client asks for
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:00.500000Z", ended_at: "2026-12-17T10:00:02.500000Z", seconds: 2.0,
            was_up: 1, attempts: 40, requests: 0 }
        - { node: "h:2", began_at: "2026-12-17T10:00:00.500000Z", ended_at: "2026-12-17T10:00:02.500000Z", seconds: 2.0,
            was_up: 1, attempts: 40, requests: 0 }
      connect_failure:
        - { client: h, server: "h:1", server_host: h, outcome: refused, count: 20 }
        - { client: a, server: "h:2", server_host: h, outcome: refused, count: 2 }
    expect: [{ node: "h:2" }]
  - name: it was down before the capture began
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:00.500000Z", seconds: 9.0, was_up: 0, attempts: 90, frame: 7 }
        - { node: "h:2", began_at: "2026-12-17T10:00:00.500000Z", seconds: 9.0, was_up: 0, attempts: 90, frame: 7 }
      connect_failure:
        - { client: a, server: "h:10001", server_host: h, node: "h:1", bus: 1, outcome: refused, count: 90 }
        - { client: a, server: "h:10002", server_host: h, node: "h:2", bus: 1, outcome: refused, count: 90 }
      bus_node: [{ node: "h:2", last_frame: 50 }]
    expect: [{ node: "h:1", case: already_down }]
  - name: a crash, and back after three seconds
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:00.500000Z", ended_at: "2026-12-17T10:00:03.500000Z", seconds: 3.0,
            was_up: 1, attempts: 30, connections: 9, requests: 4, frame: 7, stream: 2 }
    expect: [{ node: "h:1", times: 1, connections: 9, requests: 4, seconds: "3.0", afterwards: back }]
  - name: of two masters that restart, Sentinel had replaced one before
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:09.000000Z", ended_at: "2026-12-17T10:00:11.000000Z", began_s: 9.0,
            seconds: 2.0, was_up: 1, attempts: 12, requests: 2 }
        - { node: "h:3", began_at: "2026-12-17T10:00:09.000000Z", ended_at: "2026-12-17T10:00:11.000000Z", began_s: 9.0,
            seconds: 2.0, was_up: 1, attempts: 12, requests: 2 }
      traffic_sentinel:
        - { sentinel: "s:1", name: shop, master: "h:1", config_epoch: 0, first_s: 0.0 }
        - { sentinel: "s:1", name: shop, master: "h:2", config_epoch: 1, first_s: 3.0 }
        - { sentinel: "s:1", name: cart, master: "h:3", config_epoch: 0, first_s: 0.0 }
    expect: [{ node: "h:3" }]
  - name: a quick restart, and a port on which nobody was seen at all
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:00.500000Z", ended_at: "2026-12-17T10:00:00.900000Z", seconds: 0.4,
            was_up: 1, attempts: 3 }
        - { node: "h:2", began_at: "2026-12-17T10:00:00.500000Z", seconds: 9.0, was_up: 0, attempts: 30 }
    expect: []
  - name: it dies with a read, blocked clients and a write in flight, none of which is to blame
    given:
      traffic_outage: [{ node: "h:1", began_at: "2026-12-17T10:00:09Z", began_s: 9.0, seconds: 2.0, was_up: 1 }]
      traffic_command:
        - { node: "h:1", client: c, command: GET, writes: 0, replies: 0, last_s: 8.9 }
        - { node: "h:1", client: c, command: BLPOP, writes: 1, replies: 0, last_s: 8.5 }
        - { node: "h:1", client: c, command: XREADGROUP, writes: 1, replies: 0, last_s: 8.5 }
        - { node: "h:1", client: c, command: SET, writes: 1, replies: 900, last_s: 8.9 }
        - { node: "h:2", client: c, command: RESTORE, writes: 1, replies: 0, last_s: 8.9 }
    expect: [{ cause: unknown }]
  - name: one node dies right after its first RESTORE, the other long after it
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:09Z", began_s: 9.0, seconds: 2.0, was_up: 1 }
        - { node: "h:2", began_at: "2026-12-17T10:00:09Z", began_s: 9.0, seconds: 2.0, was_up: 1 }
      traffic_command:
        - { node: "h:1", client: c, command: RESTORE, writes: 1, replies: 0, last_s: 8.9 }
        - { node: "h:2", client: c, command: RESTORE, writes: 1, replies: 0, last_s: 1.0 }
    expect: [{ node: "h:1", cause: command }, { node: "h:2", cause: unknown }]
  - name: Sentinel replaces a master only after it went down
    given:
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:01Z", ended_at: "2026-12-17T10:00:06Z", began_s: 1.0, seconds: 5.0,
            was_up: 1, requests: 4 }
      traffic_sentinel:
        - { sentinel: "s:1", name: shop, master: "h:1", config_epoch: 0, first_s: 0.0 }
        - { sentinel: "s:1", name: shop, master: "h:1", config_epoch: 1, first_s: 0.5 }
        - { sentinel: "s:1", name: shop, master: "h:2", config_epoch: 2, first_s: 3.0 }
    expect: [{ node: "h:1" }]
  - name: ports that were closed at first; one opens, one is tried only a few times, and the bus port of one is filtered
    given:
      traffic_outage:
        - { node: "h:1", ended_at: "2026-12-17T10:00:06Z", was_up: 0, attempts: 90, frame: 7 }
        - { node: "h:2", was_up: 0, attempts: 3, frame: 7 }
        - { node: "h:3", was_up: 0, attempts: 90, frame: 7 }
      connect_failure:
        - { node: "h:1", bus: 1, outcome: refused }
        - { node: "h:2", bus: 1, outcome: refused }
        - { node: "h:3", bus: 0, outcome: refused }
        - { node: "h:3", bus: 1, outcome: unanswered }
    expect: []
  - name: clients are affected only if requests or connections to the client port failed
    given:
      traffic_outage:
        - { node: "a:1", was_up: 1, requests: 0 }
        - { node: "b:1", was_up: 1, requests: 0 }
        - { node: "c:1", was_up: 1, requests: 2 }
        - { node: "d:1", was_up: 0, attempts: 20, frame: 1 }
      connect_failure: [{ server: "b:1" }, { server: "d:10001", node: "d:1", bus: 1, outcome: refused }]
    expect:
      - { node: "a:1", client_effect: none }
      - { node: "b:1", client_effect: null }
      - { node: "c:1", client_effect: null }
      - { node: "d:1", client_effect: none }
