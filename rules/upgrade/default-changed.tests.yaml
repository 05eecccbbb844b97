tests:
  - name: from 6.2 to 8.2
    given:
      upgrade: [{ version_num: 80299, name: Redis 8.2 }]
      node: [{ node: "h:1", version_num: 60214 }]
      config: [{ node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }]
      acl_user: [{ node: "h:1", user: default, origin: live }, { node: "h:1", user: app, origin: live }]
    expect: [{ user: app, users: 1 }]
  - name: the file says so itself, or there are no users
    given:
      upgrade: [{ version_num: 80299, name: Redis 8.2 }]
      node: [{ node: "h:1", version_num: 60214 }, { node: "h:2", version_num: 60214 }]
      config:
        - { node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }
        - { node: "h:1", name: acl-pubsub-default, value: allchannels, origin: /c/1.conf }
        - { node: "h:2", name: acl-pubsub-default, value: allchannels, origin: live }
      acl_user: [{ node: "h:1", user: app, origin: live }, { node: "h:2", user: default, origin: live }]
    expect: []
  - name: it was chosen on a newer server, or the target is as old
    given:
      upgrade: [{ version_num: 80299, name: Redis 8.2 }]
      node: [{ node: "h:1", version_num: 70015 }]
      config: [{ node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }]
      acl_user: [{ node: "h:1", user: app, origin: live }]
    expect: []
  - name: up to 6.2 nothing changes, and what another node has in its file does not help
    given:
      upgrade: [{ version_num: 60299, name: Redis 6.2 }]
      node: [{ node: "h:1", version_num: 60014 }]
      config: [{ node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }]
      acl_user: [{ node: "h:1", user: app, origin: live }]
    expect: []
  - name: other lines, and those of another node
    given:
      upgrade: [{ version_num: 80299, name: Redis 8.2 }]
      node: [{ node: "h:1", version_num: 60214 }]
      config:
        - { node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }
        - { node: "h:1", name: aclfile, value: /u, origin: /c/1.conf }
        - { node: "h:2", name: acl-pubsub-default, value: allchannels, origin: /c/2.conf }
      acl_user: [{ node: "h:1", user: app, origin: live }]
    expect: [{ user: app }]
  - name: another value, a newer node, and Redis 6.0, which lacks the setting
    given:
      upgrade: [{ version_num: 80299, name: Redis 8.2 }]
      node:
        - { node: "h:1", version_num: 60214 }
        - { node: "h:2", version_num: 60016 }
        - { node: "h:3", version_num: 70015 }
      config:
        - { node: "h:1", name: acl-pubsub-default, value: resetchannels, origin: live }
        - { node: "h:3", name: acl-pubsub-default, value: allchannels, origin: live }
      acl_user:
        - { node: "h:1", user: app, origin: live }
        - { node: "h:2", user: app, origin: live }
        - { node: "h:3", user: app, origin: live }
    expect: [{ node: "h:2" }]
  - name: users with explicit channels or none, a disabled user, and one that relies on the default
    given:
      upgrade: [{ version_num: 70299, name: Redis 7.2 }]
      node: [{ node: "h:1", version_num: 60206 }]
      config: [{ node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }]
      acl_user:
        - { node: "h:1", user: explicit, origin: live, is_on: 1, hears_sentinels: 1 }
        - { node: "h:1", user: explicit, origin: /users.acl, is_on: 1, hears_sentinels: 1 }
        - { node: "h:1", user: none, origin: live, is_on: 1, hears_sentinels: 0 }
        - { node: "h:1", user: disabled, origin: live, is_on: 0, hears_sentinels: 1 }
        - { node: "h:1", user: app, origin: live, is_on: 1, hears_sentinels: 1 }
        - { node: "h:1", user: app, origin: /users.acl, is_on: 1 }
    expect: [{ user: app, users: 1 }]
