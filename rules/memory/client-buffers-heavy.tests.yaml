tests:
  - name: "needs h.biggest > 0 (one finding)"
    given:
      memory: [{ node: "h:9001", clients_bytes: 300000000, used_bytes: 900000000, limit_bytes: 0 }]
      client:
        - { node: "h:9001", kind: "normal", host: "10.0.0.9", output_bytes: 0, query_bytes: 0 }
        - { node: "h:9001", kind: "replica", host: "10.0.0.8", output_bytes: 390000000, query_bytes: 0 }
    expect: [{ node: "h:9001", client_host: null }]
  - name: "needs c.kind IN ('normal', 'pubsub', 'monitor') (one finding)"
    given:
      memory: [{ node: "h:9001", clients_bytes: 300000000, used_bytes: 900000000, limit_bytes: 0 }]
      client:
        - { node: "h:9001", kind: "normal", host: "10.0.0.9", output_bytes: 390000000, query_bytes: 0 }
        - { node: "h:9001", kind: "replica", host: "10.0.0.8", output_bytes: 390000000, query_bytes: 0 }
    expect: [{ node: "h:9001", client_host: "10.0.0.9" }]
  - name: "needs h.node = m.node (one finding)"
    given:
      memory: [{ node: "h:9002", clients_bytes: 300000000, used_bytes: 900000000, limit_bytes: 0 }]
      client:
        - { node: "h:9001", kind: "normal", host: "10.0.0.9", output_bytes: 290000000, query_bytes: 0 }
        - { node: "h:9001", kind: "replica", host: "10.0.0.8", output_bytes: 390000000, query_bytes: 0 }
    expect: [{ node: "h:9002", biggest_bytes: null }]
  - name: "needs c.node = m.node (one finding)"
    given:
      memory: [{ node: "h:9002", clients_bytes: 300000000, used_bytes: 900000000, limit_bytes: 0 }]
      client:
        - { node: "h:9001", kind: "normal", host: "10.0.0.9", output_bytes: 290000000, query_bytes: 0 }
        - { node: "h:9001", kind: "replica", host: "10.0.0.8", output_bytes: 390000000, query_bytes: 0 }
        - { node: "h:9002", host: "monitor", kind: "normal", output_bytes: 290000000 }
    expect: [{ node: "h:9002", client_host: "monitor" }]
  - name: "needs c.output_bytes = h.biggest (one finding)"
    given:
      memory: [{ node: "h:9001", clients_bytes: 300000000, used_bytes: 900000000, limit_bytes: 0 }]
      client:
        - { node: "h:9001", kind: "normal", host: "10.0.0.9", output_bytes: 290000000, query_bytes: 0 }
        - { node: "h:9001", kind: "replica", host: "10.0.0.8", output_bytes: 390000000, query_bytes: 0 }
        - { node: "h:9001", host: "normal", kind: "normal", query_bytes: 0, output_bytes: 390000000 }
        - { node: "h:9001", host: "10.0.0.8", kind: "replica", query_bytes: 0 }
    expect: [{ node: "h:9001", client_host: "normal" }]
  - name: "needs l.node = m.node (one finding)"
    given:
      memory: [{ node: "h:9002", clients_bytes: 300000000, used_bytes: 900000000, limit_bytes: 0 }]
      client:
        - { node: "h:9001", kind: "normal", host: "10.0.0.9", output_bytes: 290000000, query_bytes: 0 }
        - { node: "h:9001", kind: "replica", host: "10.0.0.8", output_bytes: 390000000, query_bytes: 0 }
      client_load: [{ node: "h:9001", connected: 4 }]
    expect: [{ node: "h:9002", clients: null }]
  - name: an open transaction
    given:
      memory: [{ node: "h:1", clients_bytes: 11000000, used_bytes: 20000000, limit_bytes: 20000000 }]
      client: [{ node: "h:1", kind: normal, flags: x, output_bytes: 0, memory_bytes: 11000000 }]
    expect: [{ how: one queues commands after MULTI and sends no EXEC, bound: null }]
