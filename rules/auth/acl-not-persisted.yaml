title: A node's running ACL users differ from its ACL or config file
severity: warning
basis: observation
fix_kind: choice
harm: later
applies: ">=6.0"
obstacles: [locked_out, link_refused]
key: [node]
subjects: [node]
sql: |
  SELECT d.node AS node, COUNT(DISTINCT d.user) AS users, MIN(d.file) AS file,
    REPLACE(GROUP_CONCAT(DISTINCT d.user), ',', ', ') AS names,
    REPLACE(GROUP_CONCAT(DISTINCT '"' || d.user || '"'), '","', '", "') AS quoted_names,
    GROUP_CONCAT(IIF(d.aspect = 'only-running', d.user, NULL), ', ') AS unsaved,
    GROUP_CONCAT(IIF(d.aspect = 'only-written', d.user, NULL), ', ') AS unloaded,
    GROUP_CONCAT(IIF(d.aspect GLOB 'only-*', NULL, d.user || ' (' || d.aspect || ')'), ', ') AS changed,
    COALESCE(MIN(d.file || ':' || d.line), MIN(d.file)) AS place,
    MIN(d.aspect = 'only-running') AS is_new, c.node AS with_file
  FROM (SELECT * FROM acl_difference AS a ORDER BY a.user, a.aspect) AS d
  LEFT JOIN config AS c ON c.node = d.node AND c.origin = 'live' AND c.name = 'aclfile' AND c.value <> ''
  LEFT JOIN config AS p ON p.node = d.node AND p.origin = 'live' AND p.name = 'acl-pubsub-default'
  -- With acl-pubsub-default allchannels, users get "&*" automatically, so the file does not need that rule.
  WHERE NOT (d.aspect = 'channels' AND d.running IS '&*' AND COALESCE(d.written, '') = ''
    AND p.value IS 'allchannels')
  GROUP BY d.node
message: "The running ACL of {node:node} differs from {file} for {users:plural(user)} ({quoted_names})"
impact: At the node's next restart, each listed user will disappear, reappear, or get different permissions or
  passwords.
explain: |
  ACL SETUSER and ACL DELUSER change the running node only. At startup a node loads its users from the aclfile, or from
  the user lines of its config file if it has no aclfile. ACL SAVE writes the aclfile, and CONFIG REWRITE writes the
  config file. Neither runs automatically or affects other nodes. In the worst case, the replication user exists only in
  memory, and replicas cannot authenticate after a restart.
evidence:
  - { source: "{node:node} ACL LIST", text: "not in the file: {unsaved}" }
  - { source: "{node:node} ACL LIST", text: "different from the file: {changed}" }
  - { source: "{place}", text: "only in the file: {unloaded}" }
  - { source: "{place}", text: "loaded at the next restart" }
falsepositives:
  - "The file was edited and ACL LOAD has not been run yet."
  - "Differences in the order or notation of key and channel patterns are ignored. Command rules are compared by effect
    before 7.2."
references: ["redis/redis#9554", "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - title: "persist the ACL users"
    risk: safe
    procedure: keep-users
  - advice:
      - text: Save the users that exist only in memory, unless they were deleted from the file on purpose.
        if: is_new
        run: ACL SAVE
        optional: true
      - text: Compare the running users with {file}. If the running users are correct, copy their lines into the file.
        if: not is_new
        run: ACL LIST
      - text: If the file is correct, load it. Users that exist only in memory are then lost.
        if: [not is_new, with_file]
        run: ACL LOAD
        optional: true
      - text: If the file is correct, the node will load it at the next restart. Users that exist only in memory are
          then lost.
        if: [not is_new, not with_file]
