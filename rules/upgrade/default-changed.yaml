title: A changed default in the target version would remove a permission
severity: error
applies: ">=3.0"
key: [setting]
subjects: [node]
sql: |
  SELECT 'acl-pubsub-default' AS setting, u.name AS target, MIN(c.node) AS node, a.user AS user,
    COUNT(DISTINCT a.user) AS users
  FROM upgrade AS u
  JOIN config AS c ON c.name = 'acl-pubsub-default' AND c.value = 'allchannels'
  JOIN node AS n ON n.node = c.node AND n.version_num < 70000
  -- ACL LIST does not show whether a user's channel access is explicit or comes from acl-pubsub-default.
  -- Any user except "default" may therefore lose that access in the upgrade.
  JOIN acl_user AS a ON a.node = c.node AND a.user <> 'default'
  WHERE u.version_num >= 70000
    AND NOT EXISTS (
      SELECT 1 FROM config AS f WHERE f.name = 'acl-pubsub-default' AND f.origin <> 'live' AND f.node = c.node
    )
  GROUP BY u.name
message: "{target} denies access to Pub/Sub channels by default (acl-pubsub-default), so {users:plural(ACL user)} may
  lose access, for example the user \"{user}\""
impact: "After the upgrade, SUBSCRIBE and PUBLISH fail with NOPERM for users without a channel pattern in their ACL
  rules."
explain: |
  Up to 6.2, a user without an ACL channel rule can access all Pub/Sub channels (acl-pubsub-default allchannels). Since
  7.0, the default is resetchannels, which denies access to all channels.
topics: [upgrade]
evidence: [{ source: "{node} CONFIG GET acl-pubsub-default", text: "allchannels" }]
falsepositives:
  - "All users have explicit channel rules. ACL LIST shows &* or other patterns, and ACL SAVE has written them to the
    aclfile."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - advice:
      - text: To keep the old default, add this line to every node's config file before you restart the node.
          Alternatively, list the allowed channels in each user's ACL rules.
        on: all.servers
        config: acl-pubsub-default allchannels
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
  - name: another value, another setting, and an old node beside it
    given:
      upgrade: [{ version_num: 80299, name: Redis 8.2 }]
      node:
        - { node: "h:1", version_num: 60214 }
        - { node: "h:2", version_num: 60214 }
        - { node: "h:3", version_num: 70015 }
      config:
        - { node: "h:1", name: acl-pubsub-default, value: resetchannels, origin: live }
        - { node: "h:2", name: another, value: allchannels, origin: live }
        - { node: "h:3", name: acl-pubsub-default, value: allchannels, origin: live }
      acl_user:
        - { node: "h:1", user: app, origin: live }
        - { node: "h:2", user: app, origin: live }
        - { node: "h:3", user: app, origin: live }
    expect: []
