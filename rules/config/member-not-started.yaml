title: A start script leaves out a cluster member
severity: warning
basis: observation
key: [start_file, member]
subjects: [member]
sql: |
  WITH started AS MATERIALIZED (
    SELECT f.node AS node, f.start_file AS start_file, s.id AS id, host_of(s.address) AS host
    FROM config_file AS f
    LEFT JOIN nodes_conf_member AS s ON s.node = f.node AND s.is_self = 1
    WHERE f.start_file <> COALESCE(s.file, '')
  )
  SELECT m.address AS member, s.start_file AS start_file, MAX(m.slot_count) AS slots, m.file AS file, m.id AS id,
    COUNT(DISTINCT s.node) AS nodes, IIF(MAX(m.slot_count) = 0, 'no_slots', NULL) AS "case"
  FROM started AS s
  CROSS JOIN nodes_conf_member AS m ON m.node = s.node AND host_of(m.address) = s.host
  -- A server without a nodes.conf has no known host, so its port is the only clue.
  WHERE NOT EXISTS (SELECT 1 FROM started AS o
    WHERE o.id = m.id OR port_of(o.node) = port_of(m.address) AND COALESCE(o.host, s.host) = s.host)
  GROUP BY s.start_file, m.address
  -- Each node may have its own start script, so a script that starts only one node is not a mistake.
  HAVING COUNT(DISTINCT s.node) > 1
message: "{start_file} starts {nodes:plural(node)}, but not {member:node}, which owns {slots:plural(slot)}"
impact: >-
  Unless the omitted node is started some other way, its slots are not served. By default, the whole cluster is then
  down.
explain: |
  The nodes.conf files list a member on the same host that no examined file starts. The node was probably added to the
  cluster after the script was written. After a restart of all nodes, a replica that has not yet connected to its master
  is not promoted automatically.
evidence: [{ source: "{file}", text: "{id} {member}" }]
falsepositives: ["The node is started manually, or by a file that was not examined."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: Add {member} to {start_file}, and start it with its existing nodes.conf and data files.
cases:
  no_slots:
    message: "{start_file} starts {nodes:plural(node)}, but not the cluster member {member:node}"
    impact: "Unless the omitted node is started some other way, it is not available for a failover."
