tests:
  - name: three large streams, of which one is never acknowledged, one is read too slowly, and one leaks consumers
    given:
      largest_key:
        - { node: "h:1", kind: stream, bytes: 90 }
        - { node: "h:2", kind: stream, bytes: 90 }
        - { node: "h:3", kind: stream, bytes: 90 }
      memory: [{ node: "h:1", used_bytes: 100 }, { node: "h:2", used_bytes: 100 }, { node: "h:3", used_bytes: 100 }]
      client: [{ node: "h:2", command: get }]
      consumer_group:
        - { node: "h:2", length: 5000, consumers: 3, lag: 4000, pending: 0 }
        - { node: "h:3", length: 5000, consumers: 9000, lag: 0, pending: 0 }
        - { node: "h:4", length: 5000, consumers: 3, lag: 0, pending: 0 }
      command_stat:
        - { node: "h:1", command: xadd }
        - { node: "h:1", command: xreadgroup }
        - { node: "h:2", command: xack }
        - { node: "h:2", command: xreadgroup }
    expect: [{ node: "h:1", why: no_xack }, { node: "h:2", why: unknown }, { node: "h:3", why: unknown }]
  - name: the consumer of a list waits on another node, and the consumer group here reads a small stream
    given:
      largest_key: [{ node: "h:1", kind: list, bytes: 90 }]
      memory: [{ node: "h:1", used_bytes: 100 }]
      client: [{ node: "h:1", command: rpush }, { node: "h:2", command: blpop }]
      consumer_group: [{ node: "h:1", length: 50, consumers: 3, lag: 0, pending: 0 }]
    expect: [{ why: no_consumer }]
