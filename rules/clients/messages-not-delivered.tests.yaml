tests:
  - name: only the publishers were changed
    given:
      client: [{ node: "h:1", host: w, command: subscribe }]
      command_stat: [{ node: "h:1", command: spublish, calls: 500 }]
    expect: [{ case: sharded, node: "h:1" }]
  - name: both are plain
    given:
      client: [{ node: "h:1", host: w, command: subscribe }]
      command_stat: [{ node: "h:1", command: publish, calls: 500 }]
    expect: []
  - name: the URL of the workers ends in /1
    given:
      client:
        - { node: "h:1", host: w, command: brpop, database: 1 }
        - { node: "h:1", kind: normal, command: lpush, database: 0 }
      command_stat: [{ node: "h:1", command: lpush, calls: 20000 }]
    expect: [{ host: w }]
  - name: notifications were switched on with CONFIG SET, and a restart has lost that
    given:
      node: [{ node: "h:1" }]
      probe: [{ kind: key-events, node: "h:1", ok: 0 }]
    expect: [{ case: notifications, node: "h:1" }]
  - name: >-
      workers wait in database 1: empty on the first node; with keys, with pops, or without a foreign producer on the
      others
    given:
      client:
        - { node: "h:1", command: brpop, database: 1 }
        - { node: "h:1", kind: normal, command: lpush, database: 0 }
        - { node: "h:2", command: brpop, database: 1 }
        - { node: "h:2", kind: normal, command: lpush, database: 0 }
        - { node: "h:3", command: brpop, database: 1 }
        - { node: "h:3", kind: normal, command: lpush, database: 0 }
        - { node: "h:4", command: brpop, database: 1 }
        - { node: "h:4", kind: normal, command: lpush, database: 1 }
        - { node: "h:4", kind: normal, command: get, database: 0 }
        - { node: "h:4", kind: master, command: lpush, database: 0 }
        - { node: "h:5", command: brpop, database: 0 }
      keyspace: [{ node: "h:1", database: 0 }, { node: "h:2", database: 1 }]
      command_stat: [{ node: "h:1", command: lpush, calls: 900 }, { node: "h:2", command: lpush, calls: 900 },
        { node: "h:3", command: lpush, calls: 900 }, { node: "h:3", command: brpop, calls: 900 },
        { node: "h:4", command: lpush, calls: 900 }]
    expect: [{ node: "h:1" }]
