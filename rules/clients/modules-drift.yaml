title: A module is missing or has a different version on some nodes
severity: warning
basis: observation
blocks: [promotion]
applies: ">=4.0"
key: [module]
subjects: [node, holder]
topics: [EXECABORT, lacks_commands]
sql: |
  WITH asked AS (
    SELECT c.node AS node FROM collection AS c
    JOIN member AS m ON m.node = c.node
    WHERE c.collector = 'MODULE LIST' AND c.status = 'ok'
  ),
  usual AS (
    SELECT m.name AS name, m.version AS version, COUNT(*) AS holders, MIN(m.node) AS holder,
      ROW_NUMBER() OVER (PARTITION BY m.name ORDER BY COUNT(*) DESC, m.version DESC) AS place
    FROM module AS m
    JOIN asked AS a ON a.node = m.node
    GROUP BY m.name, m.version
  )
  SELECT u.name AS module, u.version AS version, u.holders AS holders, u.holder AS holder,
    (SELECT COUNT(*) FROM asked) AS nodes, SUM(m.node IS NULL) AS lacking, SUM(m.node IS NOT NULL) AS different,
    MIN(a.node) AS node,
    CASE WHEN COUNT(m.node) = 0 THEN 'missing' WHEN COUNT(m.node) = COUNT(*) THEN 'differs' ELSE 'both' END AS how
  FROM usual AS u
  JOIN asked AS a
  LEFT JOIN module AS m ON m.name = u.name AND m.node = a.node
  LEFT JOIN node AS n ON n.node = a.node
  LEFT JOIN node AS h ON h.node = u.holder
  -- Compare only nodes with the same server version, because the bundled modules can differ during an upgrade.
  WHERE u.place = 1 AND n.version_num IS h.version_num AND (m.node IS NULL OR m.version IS NOT u.version)
    AND (n.state = 'answered' AND n.version_num IS NULL) IS NOT 1
    -- Skip Sentinel deployments with several masters, because each master may need different modules.
    AND (SELECT COUNT(*) FROM node AS g JOIN member AS t ON t.node = g.node AND t.role = 'master'
      WHERE g.cluster_enabled = 0) < 2
  GROUP BY u.name
message: The module "{module}" {how}
impact: >-
  A node without the module rejects its commands, and can't load an RDB file or full sync that contains its data types.
  Different versions may support different commands and formats.
words:
  how:
    missing: "is loaded on {holders} of {nodes} nodes but missing on {node:node}"
    differs: "has version {version} on {holders} of {nodes} nodes but a different version on {node:node}"
    both: "is missing on {lacking:plural(node)} and has a different version on {different:plural(node)}"
explain: |
  Modules add commands and data types. A replica without the module of its master can't read the replicated data. A
  master without the module rejects the module's commands. After a failover or resharding, keys end up on nodes that
  can't read them. To check manually, run MODULE LIST on each node.
breaks: [commands]
may_cause: [replication]
evidence:
  - source: MODULE LIST
    text: "{module} {version} on {holders} of {nodes} nodes, missing on {lacking}, another version on {different}"
falsepositives:
  - "A rolling upgrade: nodes that have not been restarted yet have the old version."
  - "Redis 8 ships its own modules, so only nodes of the same version are compared."
references:
  - "https://redis.io/docs/latest/develop/reference/modules/"
fix:
  - advice:
      - text: >-
          On each affected node, install the same version of "{module}" as on {holder}. Then put this line in the config
          file, in place of any line that already loads the module. MODULE_PATH is the path of the module file.
        config: loadmodule {MODULE_PATH}
      - text: Then restart one node at a time, replicas first.
        server: restart
        optional: true
