title: A server can't access its own files
severity: critical
basis: observation
blocks: [promotion, start, restart]
obstacles: [cannot_start]
key: [node]
subjects: [node]
optional: [node, server_status, config]
sql: |
  -- A cache outside a cluster needs no disk, unless it is a replica that stores the RDB file of a full sync.
  WITH diskless AS (
    SELECT n.node AS node FROM node AS n
    JOIN server_status AS t ON t.node = n.node AND t.persists = 0
    JOIN config AS c ON c.node = n.node AND c.origin = 'live' AND c.name = 'repl-diskless-load'
    WHERE n.cluster_enabled = 0 AND (n.role = 'master' OR c.value <> 'disabled')
  ),
  missing AS (
    SELECT d.node AS node, d.path AS path, COALESCE(s.user, p.user) AS user, 'write' AS permission, NULL AS owner
    FROM disk AS d
    LEFT JOIN host_process AS p ON p.node = d.node
    LEFT JOIN stopped_server AS s ON s.node = d.node
    WHERE d.writable = 0 AND COALESCE(p.user, s.user) IS NOT NULL AND d.node NOT IN (SELECT node FROM diskless)
    UNION ALL
    SELECT m.node, m.path, m.user, CASE m.permission WHEN 'read' THEN 'read' ELSE 'write' END, m.owner
      FROM missing_permission AS m
  )
  SELECT m.node AS node, m.path AS path, m.user AS user, m.permission AS permission, m.owner AS owner,
    GROUP_CONCAT(DISTINCT m.path) AS paths,
    m.node IN (SELECT t.node FROM stopped_server AS t) AS stopped
  FROM missing AS m
  GROUP BY m.node
message: '{node:node} runs as user "{user}", which has no permission to {permission} {path}'
impact: >-
  A server exits on startup if it can't open its log, data files or nodes.conf. A running server can't save{#cluster},
  and exits when it next has to update nodes.conf{/cluster}.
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
      - text: As root, make the server's user the owner of its files, unless other programs use them too.
        if: not in container
        owner: "{user} {paths:words}"
      - text: The user "{user}" needs read and write access to {path}, or else a directory of its own.
        if: in container
      - text: "{node.volume_advice}"
      - text: Start the server.
        if: stopped
        server: start
      - text: Then save the dataset.
        if: not stopped
        run: BGSAVE
