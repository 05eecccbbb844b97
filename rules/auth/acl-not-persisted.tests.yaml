tests:
  - name: Redis 6.2 gives all channels by default, and Redis 7 does not
    given:
      acl_difference:
        - { node: "h:1", user: app, aspect: channels, running: "&*" }
        - { node: "h:2", user: app, aspect: channels, running: "&*" }
      config:
        - { node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }
        - { node: "h:1", name: aclfile, value: users.acl, origin: live }
        - { node: "h:2", name: acl-pubsub-default, value: resetchannels, origin: live }
        - { node: "h:2", name: acl-pubsub-default, value: allchannels, origin: /2.conf }
        - { node: "h:2", name: aclfile, value: users.acl, origin: /2.conf }
    expect: [{ node: "h:2", with_file: null }]
