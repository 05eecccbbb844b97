tests:
  - name: ACL rules in a file, and of a running user
    given:
      upgrade: [{ name: Redis 7.2 }]
      upgrade_setting:
        - { node: "h:1", user: app, name: db=1, file: /c/users.acl, line: 2 }
        - { node: "h:2", user: app, name: +hexpire }
    expect: [{ case: acl_rule, source: "/c/users.acl:2" }, { case: acl_rule, source: "h:2 ACL LIST" }]
  - name: a setting of Redis 8 on the way to Valkey
    given:
      upgrade: [{ name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: replica-full-sync-buffer-limit, file: /c/redis.conf, line: 7 }]
    expect: [{ file: /c/redis.conf, line: 7, target: Valkey 9.1 }]
  - name: no file could be read
    given:
      upgrade: [{ name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: a }, { node: "h:1", name: b }, { node: "h:2", name: a }]
      node: [{ node: "h:1", config_file: /c/1.conf }, { node: "h:9", config_file: /c/0.conf }]
    expect: [{ nodes: 2, pattern: "a|b", file: /c/1.conf, case: unread_file }]
  - name: the new version knows every setting
    given: { upgrade: [{ version_num: 90199, name: Valkey 9.1 }] }
    expect: []
  - name: a node without a config file
    given:
      upgrade: [{ name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: a }]
      node: [{ node: "h:1", config_file: "" }, { node: "h:0", config_file: /c/0.conf }]
    expect: [{ file: redis.conf, case: unread_file }]
