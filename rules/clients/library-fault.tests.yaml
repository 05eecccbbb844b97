tests:
  - name: go-redis 9.7.0
    given: { client: [{ node: "h:1", host: a, library: "go-redis(,go1.22.1) 9.7.0", library_num: 90700 }] }
    expect: [{ host: a, connections: 1, fixed: 9.7.3 }]
  - name: fixed versions, others, and few connections
    given:
      client:
        - { node: "h:1", host: a, library: "go-redis(,go1.22.1) 9.7.3", library_num: 90703 }
        - { node: "h:1", host: a, library: jedis 5.1.0, library_num: 50100 }
        - { node: "h:1", host: a, library: other 9.7.0, library_num: 90700 }
        - { node: "h:1", host: a, library: redis-py 5.0.1, library_num: 50001 }
        - { node: "h:1", host: a }
    expect: []
