title: A node cannot write its nodes.conf
severity: critical
basis: observation
blocks: [topology, restart]
obstacles: [cannot_start]
key: [node]
subjects: [node]
sql: |
  SELECT f.node AS node, f.file AS file, e.text AS text, e.file AS log,
    (SELECT p.user FROM host_process AS p WHERE p.node = f.node) AS server_user,
    f.writable = 0 AND f.state = 'unreadable' AS is_blocked,
    CASE WHEN f.writable = 0 AND f.state = 'unreadable' THEN f.problem
      WHEN f.writable = 0 THEN 'no_permission'
      WHEN d.node IS NOT NULL THEN 'no_space'
      ELSE 'failed' END AS why
  FROM nodes_conf AS f
  LEFT JOIN node AS n ON n.node = f.node
  LEFT JOIN log_event AS e ON e.node = f.node AND e.kind = 'nodes-conf-unwritable' AND e.since_start = 1
    -- Ignore a write error of a running node if the file has been written since.
    AND (COALESCE(n.state, '') <> 'answered' OR n.uptime_seconds = 0
      OR COALESCE(e.age_seconds <= f.age_seconds, e.age_seconds < 86400, 1))
  -- Since 7.0, each save creates a new file, which needs an inode and at least one block.
  LEFT JOIN disk AS d ON d.node = f.node AND (d.free_bytes < 4096 OR d.free_inodes = 0)
    AND INSTR(f.file, d.path) = 1 AND n.uptime_seconds > 0 AND n.version_num >= 70000
  WHERE f.writable = 0 OR e.kind IS NOT NULL OR d.node IS NOT NULL
message: "{node:node} cannot write {file}"
cause: "{why}"
impact: "The server will exit at the next change of a role, slot, address or epoch, for example during a failover."
words:
  why:
    no_permission: "the server's user lacks write permission"
    no_space: "the disk is full"
    failed: "the log shows that the last write failed"
explain: |
  A cluster node keeps its state in nodes.conf. If the node can't write the file, it logs "Fatal: can't update cluster
  config file." and exits. Since 7.0, the server writes a temporary file and renames it, which requires write access to
  the directory. Earlier versions require write access to the file itself. Valkey 9 can be configured to continue
  (cluster-config-save-behavior best-effort).
symptom_of: [disk]
explains: [topology/nodes-conf-stale, host/server-ends-at-start]
evidence:
  - { source: "{file}", text: "{why}" }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "File system ACLs may grant access that the owner, group and mode do not."
references:
  - "src/cluster.c (clusterSaveConfig)"
fix:
  - advice:
      - text: Check the permissions along the path and the free disk space.
        shell: ls -ld {node.dir} {file}
        read_only: true
      - shell: df -h {node.dir}
        read_only: true
      - text: If a directory has the name of the file, rename the directory.
        if: is_blocked
        set_aside: "{file}/"
      - text: As root, change the owner of the file and the data directory to the user that runs the server.
        if: [why = no_permission, not in container]
        owner: "{server_user} {node.dir} {file}"
      - text: "{node.volume_advice}"
      - text: If the server is still running, make it write the file.
        run: CLUSTER SAVECONFIG
