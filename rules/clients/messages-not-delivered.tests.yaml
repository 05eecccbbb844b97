tests:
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
