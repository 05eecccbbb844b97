tests:
  - name: an aclfile and Valkey 9.1.0
    given:
      upgrade: [{ flavour: valkey, version_num: 90100, name: Valkey 9.1.0 }]
      node: [{ node: "h:1", version_num: 90000 }]
      config: [{ node: "h:1", name: aclfile, value: /c/users.acl, origin: live }]
    expect: [{ bug: "valkey-io/valkey#3915", node: "h:1" }]
  - name: a cluster of Redis 7.0 and Redis 7.2
    given:
      upgrade: [{ flavour: redis, version_num: 70299, name: Redis 7.2 }]
      node: [{ node: "h:1", version_num: 70015 }]
      config: [{ node: "h:1", name: cluster-enabled, value: "yes", origin: live }]
    expect: [{ bug: "redis/redis#12761", instead: Redis 7.4.3 }]
  - name: a host name and Redis 8.6.3
    given:
      upgrade: [{ flavour: redis, version_num: 80603, name: Redis 8.6.3 }]
      node: [{ node: "h:1", version_num: 80600 }]
      config: [{ node: "h:1", name: cluster-announce-ip, value: redis-0.redis, origin: live }]
    expect: [{ bug: "redis/redis#15183" }]
  - name: no aclfile, an address, a later release, nodes that know shard ids
    given:
      upgrade:
        - { flavour: valkey, version_num: 90100, name: Valkey 9.1.0 }
        - { flavour: valkey, version_num: 90199, name: Valkey 9.1 }
        - { flavour: redis, version_num: 80603, name: Redis 8.6.3 }
        - { flavour: redis, version_num: 70299, name: Redis 7.2 }
      node: [{ node: "h:1", version_num: 70201 }]
      config:
        - { node: "h:1", name: aclfile, value: "", origin: live }
        - { node: "h:1", name: cluster-announce-ip, value: "10.0.0.1", origin: live }
        - { node: "h:1", name: cluster-enabled, value: "yes", origin: live }
    expect: []
  - name: a release with the fix, and an aclfile on another node than the old one
    given:
      upgrade:
        - { flavour: valkey, version_num: 90101, name: Valkey 9.1.1 }
        - { flavour: redis, version_num: 70299, name: Redis 7.2 }
      node: [{ node: "h:1", version_num: 70015 }]
      config:
        - { node: "h:1", name: aclfile, value: /c/users.acl, origin: live }
        - { node: "h:2", name: cluster-enabled, value: "yes", origin: live }
    expect: []
