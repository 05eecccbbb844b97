title: A changed default in the target version would remove a permission
severity: error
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
