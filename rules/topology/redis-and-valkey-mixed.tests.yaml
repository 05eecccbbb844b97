tests:
  - name: the Redis node was reached
    given:
      node:
        - { node: "h:1", host: h, flavour: redis, version: 8.8.0 }
        - { node: "h:2", host: h, flavour: valkey, version: 9.1.0 }
      probe: [{ node: "h:1", target: "not-an-address.invalid:1" }]
    expect: [{ node: "h:1", who: "h:1", valkey_node: "h:2" }]
  - name: only Valkey nodes were reached
    given:
      node:
        - { node: "not-an-address.invalid:1", host: not-an-address.invalid }
        - { node: "h:2", host: h, flavour: valkey, version: 9.1.0 }
    expect: [{ who: unknown, valkey_node: "h:2" }]
  - name: Redis 7.2 beside Valkey
    given:
      node:
        - { node: "h:1", host: h, flavour: redis, version: 7.2.11 }
        - { node: "h:2", host: h, flavour: valkey, version: 9.1.0 }
      probe: [{ node: "h:1", target: "a.example:1" }]
    expect: []
