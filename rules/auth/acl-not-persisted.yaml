title: ACL users differ from the file
severity: warning
harm: later
applies: ">=6.0"
key: [node]
subjects: [node]
sql: |
  SELECT d.node AS node, COUNT(DISTINCT d.user) AS users, MIN(d.file) AS file,
    GROUP_CONCAT(d.user || ' (' || CASE d.aspect WHEN 'only-running' THEN 'not in the file'
      WHEN 'only-written' THEN 'only in the file' ELSE 'other ' || d.aspect END || ')', ', ') AS what,
    COALESCE(MIN(d.file || ':' || d.line), MIN(d.file)) AS place,
    CASE WHEN c.value IS NULL THEN 'CONFIG REWRITE' ELSE 'ACL SAVE' END AS command,
    MIN(d.aspect = 'only-running') AS is_new, c.node AS with_file
  FROM (SELECT * FROM acl_difference AS a ORDER BY a.user, a.aspect) AS d
  LEFT JOIN config AS c ON c.node = d.node AND c.origin = 'live' AND c.name = 'aclfile' AND c.value <> ''
  LEFT JOIN config AS p ON p.node = d.node AND p.origin = 'live' AND p.name = 'acl-pubsub-default'
  -- A user without channel rules gets all channels by default in 6.2.
  WHERE NOT (d.aspect = 'channels' AND d.running IS '&*' AND COALESCE(d.written, '') = '' AND p.value IS 'allchannels')
  GROUP BY d.node
message: "{node:node} has {users:plural(user)} out of sync with {file}: {what}"
impact: "after the next restart those users are gone, back, or have different permissions or passwords, while the other nodes are unchanged"
explain: |
  ACL SETUSER and ACL DELUSER change the running node only. At startup a node loads its users from the aclfile, or from the
  user lines of its config file if it has no aclfile. ACL SAVE writes the first, CONFIG REWRITE the second; nothing does it
  automatically, and nothing tells other nodes.
  A replication user that is only in memory is the worst case: after the restart the replica is refused.
explains: []
evidence:
  - { source: "{node:node} ACL LIST", text: "{what}" }
  - { source: "{place}", text: "what would be loaded" }
falsepositives:
  - "The file was edited and ACL LOAD is still to come."
  - "The order or the spelling of key and channel patterns is not a difference; command rules are compared by effect before 7.2."
references:
  - "redis/redis#9554"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"
fix:
  - title: "save the users"
    risk: safe
    procedure: keep-users
  - advice: |
      If the running users are the right ones:
        redis-cli -u redis://{node} {command}
      If the file is right:
        redis-cli -u redis://{with_file} ACL LOAD
tests:
  - name: a user that nobody saved, another with a new password
    given:
      acl_difference:
        - { node: "h:9001", user: app, aspect: only-running, file: /c/users.acl }
        - { node: "h:9001", user: repl, aspect: password, file: /c/users.acl, line: 2 }
      config: [{ node: "h:9001", name: aclfile, value: users.acl, origin: live }]
    expect: [{ users: 2, what: "app (not in the file), repl (other password)", place: "/c/users.acl:2", command: ACL SAVE }]
  - name: without an aclfile the config file keeps them
    given:
      acl_difference: [{ node: "h:9001", user: app, aspect: only-running, file: /c/redis.conf }]
      config: [{ node: "h:9001", name: aclfile, value: "", origin: live }]
    expect: [{ users: 1, command: CONFIG REWRITE }]
  - name: all are saved
    given: { acl_user: [{ node: "h:9001", origin: live, user: app, rules_no: 1 }, { node: "h:9001", origin: /c/users.acl, user: app, rules_no: 1 }] }
    expect: []
