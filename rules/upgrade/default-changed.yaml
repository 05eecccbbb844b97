title: A changed default in the target version may remove a permission
severity: warning
basis: observation
key: [setting]
subjects: [node]
sql: |
  SELECT 'acl-pubsub-default' AS setting, u.name AS target, MIN(n.node) AS node, a.user AS user,
    COUNT(DISTINCT a.user) AS users
  FROM upgrade AS u
  JOIN node AS n ON n.version_num < 70000
  JOIN acl_user AS a ON a.node = n.node AND a.origin = 'live' AND a.user <> 'default' AND a.is_on IS NOT 0
    AND (n.version_num < 60200 OR a.hears_sentinels IS NOT 0)
  WHERE u.version_num >= 70000
    AND NOT EXISTS (
      SELECT 1 FROM config AS c
      WHERE c.name = 'acl-pubsub-default' AND c.node = n.node AND (c.origin <> 'live' OR c.value <> 'allchannels')
    )
    -- Only a file shows whether a user's channel access is explicit or comes from acl-pubsub-default.
    AND NOT EXISTS (
      SELECT 1 FROM acl_user AS f
      WHERE f.node = n.node AND f.user = a.user AND f.origin <> 'live' AND f.hears_sentinels IS NOT NULL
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
evidence: [{ source: "{node} ACL LIST", text: "user {user} can access all channels" }]
falsepositives:
  - "The users don't use Pub/Sub, or a file that was not read gives them explicit channel rules."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - advice:
      - text: To keep the old default, add this line to every node's config file when you start the new version.
          Alternatively, list the allowed channels in each user's ACL rules.
        on: all.servers
        config: acl-pubsub-default allchannels
