tests:
  - name: set on one node
    given:
      config: [{ node: "h:9001", name: cluster-preferred-endpoint-type, value: unknown-endpoint, origin: live }]
    expect: [{ node: "h:9001" }]
  - name: clients get addresses
    given: { config: [{ node: "h:9001", name: cluster-preferred-endpoint-type, value: ip, origin: live }] }
    expect: []
  - name: in a capture, the client stays where it is
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: moved, slot: 5, target: ":7002", target_port: 7002, count: 3,
            first_frame: 5 }
      flow:
        - { client_host: h9, server: "h1:7001", last_frame: 90 }
        - { client_host: h9, server: "h1:7002", last_frame: 4 }
        - { client_host: h8, server: "h1:7002", last_frame: 90 }
    expect: [{ case: capture, node: "h1:7001", client: h9, count: 3, port: 7002 }]
  - name: in a capture, a client that follows, a host that is named, few
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: moved, slot: 5, target: ":7002", target_port: 7002, count: 3,
            first_frame: 5 }
        - { client: h8, node: "h1:7001", kind: moved, slot: 5, target: "h1:7002", target_host: h1, target_port: 7002,
            count: 3, first_frame: 5 }
        - { client: h7, node: "h1:7001", kind: moved, slot: 5, target: ":7002", target_port: 7002, count: 2,
            first_frame: 5 }
      flow: [{ client_host: h9, server: "h1:7002", last_frame: 90 }]
    expect: []
  - name: it was corrected at runtime, and is still in the file
    given:
      config: [{ node: "h:1", name: cluster-preferred-endpoint-type, value: unknown-endpoint, origin: /redis.conf }]
    expect: []
  - name: in a capture, one client gives up after its only slot map, one is served, and one gets an empty map
    given:
      traffic_slot_map:
        - { client: a, node: "h:1", target_host: "", target_port: 1, count: 1, first_frame: 5 }
        - { client: b, node: "h:1", target_host: "", target_port: 1, count: 1, first_frame: 5 }
        - { client: c, node: "h:1", target_host: "", target_port: 0, count: 3, first_frame: 5 }
        - { client: d, node: "h:1", target_host: h, target_port: 1, count: 3, first_frame: 5 }
        - { client: e, node: "h:1", target_host: "", target_port: 1, count: 1, first_frame: 5 }
      flow:
        - { client_host: a, server: "h:1", served: 0, closed_by: client, last_frame: 9 }
        - { client_host: a, server: "h:10001", kind: bus, last_frame: 9 }
        - { client_host: a, server: "h:2", kind: replication, last_frame: 9 }
        - { client_host: b, server: "h:1", served: 4, closed_by: client, last_frame: 9 }
        - { client_host: e, server: "h:1", served: 0, last_frame: 9 }
    expect: [{ case: capture, client: a, port: 1 }]
  - name: truncated packets may hide that the client is served
    given:
      traffic_slot_map: [{ node: "h:1", client: c, count: 3, first_frame: 1, target_host: "", target_port: 1 }]
      flow: [{ client_host: c, server: "h:1", last_frame: 9, served: 0, cut_packets: 4 }]
    expect: []
