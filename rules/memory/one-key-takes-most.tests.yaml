tests:
  - name: a queue that nobody reads
    given:
      largest_key: [{ node: "h:9001", kind: list, bytes: 90000000, searched: 12 }]
      memory: [{ node: "h:9001", used_bytes: 100000000, limit_bytes: 100000000 }]
      client:
        - { node: "h:9001", host: w, kind: normal, flags: N, command: lpush }
        - { node: "h:9001", host: w, kind: normal, flags: N, command: get }
    expect: [{ node: "h:9001", kind: list, percent: 90, unread: list }]
  - name: its consumer is only slower than its writer
    given:
      largest_key: [{ node: "h:9001", kind: list, bytes: 90000000, searched: 12 }]
      memory: [{ node: "h:9001", used_bytes: 100000000, limit_bytes: 100000000 }]
      client:
        - { node: "h:9001", host: w, kind: normal, flags: N, command: lpush }
        - { node: "h:9001", host: w, kind: normal, flags: N, command: brpop }
    expect: [{ node: "h:9001", kind: list, unread: null }]
  - name: a large key among much other data
    given:
      largest_key: [{ node: "h:9001", kind: hash, bytes: 9000000, searched: 20000 }]
      memory: [{ node: "h:9001", used_bytes: 100000000, limit_bytes: 100000000 }]
    expect: []
  - name: a stream that is read, but never trimmed
    given:
      largest_key: [{ node: "h:1", kind: stream, bytes: 90000000 }]
      memory: [{ node: "h:1", used_bytes: 100000000 }]
      client: [{ node: "h:1", command: xadd }]
      consumer_group: [{ node: "h:1", slot: 7, length: 5000, consumers: 3, lag: 0, pending: 0 }]
    expect: [{ node: "h:1", unread: null }]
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
