tests:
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
