tests:
  - name: one file lacks requirepass and has users, beside a complete file
    given:
      config_file: [{ file: /1.conf, cluster_enabled: 1 }, { file: /2.conf, cluster_enabled: 1 }]
      secret:
        - { origin: /1.conf, name: requirepass, is_set: 0 }
        - { origin: /1.conf, name: masterauth, is_set: 1 }
        - { origin: /2.conf, name: requirepass, is_set: 1 }
        - { origin: /2.conf, name: masterauth, is_set: 1 }
      acl_user:
        - { origin: /1.conf, user: default, passwords: 0 }
        - { origin: /1.conf, user: app, passwords: 1 }
        - { origin: /2.conf, user: default, passwords: 1 }
    expect: [{ file: /1.conf, absent: requirepass }]
  - name: a single server with a password, where no file has replicaof
    given:
      config_file: [{ file: /1.conf, cluster_enabled: 0 }]
      secret: [{ origin: /1.conf, name: requirepass, is_set: 1 }, { origin: /1.conf, name: masterauth, is_set: 0 }]
      config: [{ name: port, value: "6379", origin: /1.conf }, { name: replicaof, value: "", origin: live }]
    expect: []
