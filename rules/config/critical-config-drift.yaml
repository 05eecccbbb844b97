title: A node is configured differently from the others
severity: notice
basis: observation
fix_kind: choice
harm: later
proved_by_files: true
key: [node, name]
subjects: [node]
topics: ["{name}"]
optional: [server_status]
sql: |
  SELECT d.node AS node, d.name AS name, d.value AS value, d.usual AS usual, d.nodes_usual AS nodes_usual,
    d.nodes AS nodes, d.kind AS kind, IIF(d.value || d.usual GLOB '*[^0-9]*', '"', '') AS quote,
    -- These differences change what clients get after a failover, or during a failure. The others only tune a node.
    IIF(d.kind = 'danger' AND d.name NOT IN ('replica-serve-stale-data', 'replica-lazy-flush', 'protected-mode',
        'cluster-allow-reads-when-down') OR d.name IN ('maxmemory', 'maxmemory-policy', 'replica-ignore-maxmemory')
      OR d.name IN ('appendonly', 'save') AND d.value IN ('no', '')
        AND d.node NOT IN (SELECT s.node FROM server_status AS s WHERE s.persists), 'warning', NULL) AS severity
  FROM config_drift AS d
  LEFT JOIN member AS m ON m.node = d.node AND m.role = 'replica'
  LEFT JOIN (
    SELECT DISTINCT o.node AS node, e.value AS value FROM member AS o
    JOIN member AS r ON r.master_id = o.id
    JOIN config_drift AS e ON e.node = r.node AND e.name = 'maxmemory'
  ) AS p ON p.node = d.node AND p.value = d.value
  WHERE d.kind IN ('danger', 'capacity', 'persistence', 'format')
    -- Skip settings that other rules check.
    AND d.name NOT IN ('cluster-replica-no-failover', 'cluster-preferred-endpoint-type', 'replica-read-only',
      'min-replicas-to-write', 'tls-cluster', 'tls-replication')
    -- Similar node timeouts work well together.
    AND NOT (d.name = 'cluster-node-timeout' AND d.value * 1.5 > d.usual + 0 AND d.usual * 1.5 > d.value + 0)
    -- Since 7.0, the ziplist settings are aliases of the listpack settings, so report only the listpack names.
    AND NOT (d.name LIKE '%ziplist%'
      AND EXISTS (SELECT 1 FROM config AS a WHERE a.node = d.node AND a.name = REPLACE(d.name, 'ziplist', 'listpack')))
    AND NOT (d.name = 'repl-backlog-size' AND CAST(d.value AS INTEGER) < 1048576)
    AND NOT (d.name = 'maxmemory' AND m.node IS NOT NULL)
    -- If a master and its replica have the same unusual maxmemory, their shard was probably sized that way on purpose.
    AND NOT (d.name = 'maxmemory' AND p.node IS NOT NULL)
    -- Assume that the most common value of a setting is correct only if at least two thirds of the nodes use it.
    -- Some settings should be equal throughout the cluster, so they need no majority.
    AND (d.nodes_usual * 3 >= d.nodes * 2 OR d.name IN ('cluster-node-timeout', 'cluster-require-full-coverage')
      OR d.name = 'maxmemory-policy' AND m.node IS NOT NULL AND EXISTS (SELECT 1 FROM config AS l
        WHERE l.node = d.node AND l.name = 'maxmemory' AND l.origin = 'live' AND l.value <> '0'))
    AND d.name <> 'notify-keyspace-events'
  UNION ALL
  -- Applications often enable keyspace notifications only on the current masters.
  -- The nodes without notifications are therefore the misconfigured ones, even if they are the majority.
  SELECT c.node, c.name, c.value, MAX(d.value, d.usual), CASE d.usual WHEN '' THEN COUNT(*) ELSE d.nodes_usual END,
    d.nodes, d.kind, '"', 'warning'
  FROM config_drift AS d
  JOIN config AS c ON c.name = d.name AND c.origin = 'live' AND c.value = ''
  WHERE d.name = 'notify-keyspace-events'
  GROUP BY c.node
message: The {name} setting is {quote}{value}{quote} on {node:node}, but {nodes_usual:plural(other node uses|other nodes
  use)} {quote}{usual}{quote}
impact: "The node may behave differently from the others under load or during a failure. A failover can change the
  behavior of its shard."
explain: |
  Settings are not propagated through the cluster. Each node uses its own config file, and CONFIG SET affects only one
  node. A value that was changed on one node in an emergency, or a file that was copied before a change, stays different
  until it is corrected. The difference matters because roles change. A replica with less memory, another eviction
  policy, no persistence or smaller buffers keeps these settings when it is promoted. Node-specific settings (ports,
  addresses, directories, file names, passwords) are not compared here.
symptom_of: [equal_settings]
breaks: [saved_settings]
evidence: [{ node: node, config: "{name}" }]
falsepositives:
  - "The nodes intentionally differ in size, or only replicas use persistence. Mute the finding for that setting."
  - "The setting is being changed node by node right now."
references: ["valkey-io/valkey#1193", "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"]
fix:
  - title: "change the setting on {node} to match the other nodes"
    risk: disruptive
    procedure: align-setting
  - advice:
      - text: Check the node's memory use before you change the setting. A lower limit or a different eviction policy
          can evict keys or reject writes immediately.
        if: name = maxmemory maxmemory-policy
      - text: Change the setting on this node to match the other nodes. If this node has the correct value, change the
          other nodes instead.
      # Print no command for appendonly or save, because pasting the command could disable persistence.
      - if: not name = appendonly save
        set: "{name} {usual}"
        optional: true
