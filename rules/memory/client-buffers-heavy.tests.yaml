tests:
  - name: one slow reader
    given:
      memory: [{ node: "h:9001", clients_bytes: 300000000, used_bytes: 900000000, limit_bytes: 0 }]
      client:
        - { node: "h:9001", kind: normal, host: 10.0.0.9, output_bytes: 290000000, query_bytes: 0 }
        - { node: "h:9001", kind: replica, host: 10.0.0.8, output_bytes: 390000000, query_bytes: 0 }
    expect: [{ node: "h:9001", buffer_bytes: 290000000, client_host: 10.0.0.9 }]
  - name: a forgotten MONITOR in a small cache
    given:
      memory: [{ node: "h:9001", clients_bytes: 27000000, used_bytes: 62000000, limit_bytes: 62914560 }]
      client: [{ node: "h:9001", client_id: 54, kind: monitor, host: 10.0.0.9, output_bytes: 26000000, query_bytes: 0 }]
    expect: [{ node: "h:9001", client_id: 54, how: monitor }]
  - name: a tenth of the limit
    given: { memory: [{ node: "h:9001", clients_bytes: 150000000, used_bytes: 900000000, limit_bytes: 1000000000 }] }
    expect: [{ node: "h:9001", client_host: null }]
  - name: little, or a replica's buffer
    given:
      memory:
        - { node: "h:9001", clients_bytes: 3000000, used_bytes: 4000000, limit_bytes: 0 }
        - { node: "h:9002", clients_bytes: 40000000, used_bytes: 9000000000, limit_bytes: 0 }
        - { node: "h:9003", used_bytes: 900000000, limit_bytes: 0 }
      client: [{ node: "h:9003", kind: replica, host: 10.0.0.8, output_bytes: 390000000, query_bytes: 0 }]
    expect: []
  - name: an open transaction
    given:
      memory: [{ node: "h:1", clients_bytes: 11000000, used_bytes: 20000000, limit_bytes: 20000000 }]
      client: [{ node: "h:1", kind: normal, flags: x, output_bytes: 0, memory_bytes: 11000000 }]
    expect: [{ how: multi }]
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
    expect: [{ node: a, how: master }, { node: b, how: normal }]
  - name: many idle connections, and replies that refer to a stored value (Redis 8.8, Valkey 9.1)
    given:
      memory:
        - { node: a, clients_bytes: 41000000, used_bytes: 42800000, limit_bytes: 0 }
        - { node: b, clients_bytes: 70656, used_bytes: 90000000, limit_bytes: 104857600 }
        - { node: c, clients_bytes: 64068512, used_bytes: 3554584, limit_bytes: 104857600 }
      client_load: [{ node: a, connected: 2001 }]
      client:
        - { node: b, kind: normal, output_bytes: 14000007, memory_bytes: 17664 }
        - { node: c, kind: normal, output_bytes: 16000104, memory_bytes: 16017128 }
    expect: []
  - name: Valkey 9 reports 100 kB for a subscriber that holds 18 MB of messages
    given:
      node: [{ node: "h:1", flavour: valkey, version_num: 90003 }, { node: "h:2", flavour: redis, version_num: 70211 }]
      memory:
        - { node: "h:1", used_bytes: 67000000, limit_bytes: 67108864 }
        - { node: "h:2", used_bytes: 67000000, limit_bytes: 67108864 }
      client:
        - { node: "h:1", client_id: 5, host: 10.0.0.9, kind: pubsub, output_bytes: 102520 }
        - { node: "h:2", client_id: 5, host: 10.0.0.9, kind: pubsub, output_bytes: 102520 }
    expect: [{ case: uncounted, node: "h:1", client_id: 5, clients: 1 }]
