tests:
  - name: the node with the queue is busy and evicts nothing now; another one does
    given:
      memory: [{ node: "h:1", policy: allkeys-lru }]
      activity: [{ node: "h:1", evicted_keys: 5000 }]
      rate:
        - { node: "h:1", name: evicted_keys, difference: 0 }
        - { node: "h:1", name: keyspace_hits, difference: 90 }
        - { node: "h:2", name: evicted_keys, difference: 152 }
      command_stat: [{ node: "h:1", command: brpop, calls: 700 }]
    expect: []
