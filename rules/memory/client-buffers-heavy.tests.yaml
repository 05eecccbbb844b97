tests:
  - name: an open transaction
    given:
      memory: [{ node: "h:1", clients_bytes: 11000000, used_bytes: 20000000, limit_bytes: 20000000 }]
      client: [{ node: "h:1", kind: normal, flags: x, output_bytes: 0, memory_bytes: 11000000 }]
    expect: [{ how: multi, bound: null }]
  - name: the slow reader is on another node
    given:
      memory: [{ node: "h:1", clients_bytes: 20000, used_bytes: 90000000, limit_bytes: 0 }]
      client: [{ node: "h:2", kind: normal, output_bytes: 290000000 }]
    expect: []
  - name: a paused replica buffers the writes of its master
    given:
      memory:
        - { node: a, clients_bytes: 60000000, used_bytes: 90000000, limit_bytes: 0 }
        - { node: b, clients_bytes: 60000000, used_bytes: 90000000, limit_bytes: 0 }
      client:
        - { node: a, kind: master, output_bytes: 0, query_bytes: 59000000 }
        - { node: a, kind: normal, output_bytes: 0, memory_bytes: 20000 }
        - { node: b, kind: master, output_bytes: 0, memory_bytes: 20000 }
        - { node: b, kind: normal, output_bytes: 59000000, memory_bytes: 59000000 }
    expect: [{ node: a, how: many, master_link: 1 }, { node: b, how: normal, master_link: 0 }]
