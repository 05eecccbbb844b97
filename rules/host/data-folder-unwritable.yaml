title: A server can't access its own files
severity: critical
blocks: [promotion, start, restart]
key: [node]
subjects: [node]
sql: |
  WITH missing AS (
    SELECT d.node AS node, d.path AS path, COALESCE(s.user, p.user) AS user, 'write' AS permission, NULL AS owner
    FROM disk AS d
    LEFT JOIN host_process AS p ON p.node = d.node
    LEFT JOIN stopped_server AS s ON s.node = d.node
    WHERE d.writable = 0 AND COALESCE(p.user, s.user) IS NOT NULL
    UNION ALL
    SELECT m.node, m.path, m.user, CASE m.permission WHEN 'read' THEN 'read' ELSE 'write' END, m.owner
      FROM missing_permission AS m
  )
  SELECT m.node AS node, m.path AS path, m.user AS user, m.permission AS permission, m.owner AS owner,
    (SELECT GROUP_CONCAT(DISTINCT o.path) FROM missing AS o WHERE o.node = m.node) AS paths,
    m.node IN (SELECT t.node FROM stopped_server AS t) AS stopped
  FROM missing AS m
  GROUP BY m.node
message: '{node:node} runs as user "{user}", which has no permission to {permission} {path}'
impact: >-
  A server exits on startup if it can't open its log, data files or nodes.conf. A running node can't save, and exits
  when it next has to update nodes.conf.
words:
  permission: { read: read, write: "write to" }
explain: |
  A cluster node writes nodes.conf whenever a role, an address or an epoch changes, and exits if the write fails. Its
  RDB file and AOF go into the same directory. Usually the server was started once as root, or the directory was
  restored from a backup, and now belongs to another user.
breaks: [startup, disk]
explains: [topology/failover-stuck, config/no-config-file, persistence/dump-not-loaded]
evidence:
  - { source: "{path}", text: "{user} may not {permission} this path" }
  - { source: "{path}", text: "owned by {owner}" }
falsepositives:
  - "File system ACLs may grant access that the owner, group and mode do not."
references:
  - "src/cluster.c (clusterSaveConfig)"
fix:
  - advice:
      - text: As root, make the server's user the owner of these paths, with read and write access.
        if: not in container
        shell: chown -R {user} {paths:words}
      - shell: chmod -R u+rwX {paths:words}
      - text: "{node.volume_advice}"
      - text: Start the server.
        if: stopped
        server: start
