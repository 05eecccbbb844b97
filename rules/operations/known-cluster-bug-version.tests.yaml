tests:
  - name: Redis 7.2, and a Valkey that is too old
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.2.6, version_num: 70206 }
        - { node: "h:2", flavour: valkey, version: 8.0.1, version_num: 80001 }
      placement: [{ node: "h:1", loopback: 0 }]
    expect: [{ version: 7.2.6, bug: redis/redis#13877 }, { version: 8.0.1, bug: valkey-io/valkey#2174 }]
  - name: fixed versions, a vendor without a number
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.4.3, version_num: 70403 }
        - { node: "h:2", flavour: valkey, version: 8.1.8, version_num: 80108 }
        - { node: "h:4", flavour: redis, version: 7.2.11, version_num: 70211 }
        - { node: "h:3", flavour: redis, version: 255.255.255, version_num: 2575755 }
      placement: [{ node: "h:1", loopback: 0 }]
    expect: []
  - name: a practice cluster on loopback
    given:
      node: [{ node: "127.0.0.1:9001", flavour: redis, version: 7.2.6, version_num: 70206 }]
      placement: [{ node: "127.0.0.1:9001", loopback: 1 }]
    expect: []
