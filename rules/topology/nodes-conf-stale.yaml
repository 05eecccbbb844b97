title: A nodes.conf file does not match the state of the running node
severity: warning
basis: observation
fix_kind: repair
blocks: [restart]
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT f.node AS node, f.file AS file,
    CASE WHEN f.state = 'missing' THEN 'missing'
      WHEN f.state = 'empty' THEN 'empty'
      WHEN f.my_id <> n.id THEN 'other_id'
      WHEN w.role <> b.role THEN 'role'
      WHEN COALESCE(w.master_id, '') <> COALESCE(b.master_id, '') THEN 'master'
      WHEN w.slots <> b.slots THEN 'slots'
      ELSE 'members' END AS what,
    COALESCE(w.role, f.state) AS written, IIF(w.slots = '', 'none', w.slots) AS written_slots,
    f.known_nodes AS written_nodes, b.role AS role, IIF(b.slots = '', 'none', b.slots) AS running_slots,
    n.known_nodes AS known_nodes
  FROM nodes_conf AS f
  JOIN node AS n ON n.node = f.node AND n.state = 'answered'
  JOIN node_view AS b ON b.subject_id = n.id AND b.own = 1
  LEFT JOIN nodes_conf_member AS w ON w.node = f.node AND w.file = f.file AND w.is_self = 1
  WHERE f.state = 'empty'
    -- Report a missing nodes.conf only if the file name is known. Servers before 7.0 do not report a
    -- cluster-config-file that was set on the command line.
    OR f.state = 'missing' AND (n.config_file <> '' OR EXISTS (
      SELECT 1 FROM config AS c WHERE c.name = 'cluster-config-file' AND c.node = f.node
    ))
    OR f.state = 'ok' AND f.my_id <> n.id
    -- Skip a nodes.conf that was written in the last five seconds, because the node may still be updating the file, for
    -- example during a reshard.
    OR f.state = 'ok' AND COALESCE(f.age_seconds, 60) > 5 AND (w.role <> b.role
      OR w.slots <> b.slots AND NOT EXISTS (SELECT 1 FROM open_slot AS o)
      OR COALESCE(w.master_id, '') <> COALESCE(b.master_id, '')
      -- A server does not save nodes.conf each time it discovers a node through gossip.
      -- The file therefore counts as stale only if more than half of the nodes are missing.
      OR f.known_nodes * 2 < n.known_nodes)
message: "{file} does not match the running state of {node:node}: {what}"
impact: "After its next restart, the node will have a different node ID or an outdated cluster configuration."
words:
  what:
    missing: "the file is missing"
    empty: "the file is empty"
    other_id: "the file was written by another node"
    role: "the file lists the node as a {written}"
    master: "the file lists a different master for the node"
    slots: "the file assigns different slots to the node"
    members: "the file lists only {written_nodes:plural(node)}"
explain: |
  A node writes nodes.conf at each change of roles, slots or members, so the file and the node's own line in CLUSTER
  NODES agree within milliseconds. If they don't, writing failed (disk, permissions, a directory that was moved), the
  file was deleted or restored from a backup while the server was running, or the server uses a different file. Ping
  times and failure flags are not compared, because they are written only occasionally.
evidence:
  - { source: "{file}", text: "{written}" }
  - { source: "{file}", text: "slots {written_slots}" }
  - { source: "{node:node} CLUSTER NODES", text: "{role}, slots {running_slots}, {known_nodes:plural(node)}" }
falsepositives:
  - "The specified directory contains an older copy of the files, and the node uses a different directory."
references:
  - "bitnami/charts#10774"
  - "src/cluster.c (clusterSaveConfig)"
fix:
  - title: "make {node} rewrite its nodes.conf"
    risk: safe
    on: node
    run: [CLUSTER, SAVECONFIG]
    check: { gone_within: 10s }
  - advice:
      - text: Make the node rewrite the file.
        run: CLUSTER SAVECONFIG
      - text: If that fails, check the free space and the permissions of the directory that contains {file}. Do not
          restart the node until the file has been written.
