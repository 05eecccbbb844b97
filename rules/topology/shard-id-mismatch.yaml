title: A replica and its master have different shard IDs in nodes.conf
severity: warning
harm: later
applies: ">=7.0"
key: [file, id]
subjects: [node]
confirm: 3s
sql: |
  SELECT r.node AS node, r.file AS file, r.id AS id, COALESCE(r.address, r.id) AS replica,
    COALESCE(m.address, m.id) AS master, r.shard_id AS replica_shard, m.shard_id AS master_shard,
    n.uptime_seconds AS uptime_seconds
  FROM nodes_conf_member AS r
  CROSS JOIN nodes_conf_member AS m ON m.node = r.node AND m.file = r.file AND m.id = r.master_id
  LEFT JOIN node AS n ON n.node = r.node
  LEFT JOIN (SELECT f.node AS node, MAX(f.server_version) AS server_version FROM data_file AS f GROUP BY f.node) AS d
    ON d.node = r.node
  -- Skip Redis 7.4.3, Valkey 8.1.3 and later versions, which correct the shard IDs when loading nodes.conf.
  WHERE COALESCE(n.version_num, 0) < CASE n.flavour WHEN 'valkey' THEN 80103 ELSE 70403 END
    -- Redis 7.2.11 loads such a file, and 7.2.4 does not.
    AND NOT COALESCE(n.flavour = 'redis' AND n.version_num BETWEEN 70211 AND 70299, 0)
    -- If the server is stopped, use the server version that is recorded in its data file.
    AND NOT COALESCE(n.version_num IS NULL AND (
      d.server_version GLOB 'valkey 8.1.[3-9]*' OR d.server_version GLOB 'valkey 9*'
      OR d.server_version GLOB '[Rr]edis 8*'
    ), 0)
    AND NOT COALESCE(n.state = 'answered' AND n.origin IS NOT 'predicted' AND n.version_num IS NULL, 0)
    -- This condition is faster than a plain <>, because SQLite can drop the rows without a shard ID before the join.
    AND r.shard_id IS NOT NULL AND m.shard_id IS NOT NULL AND r.shard_id IS NOT m.shard_id
message: "{file} lists different shard IDs for the replica {replica:node} and its master {master:node}"
impact: "Before Redis 7.2.11, Redis 7.4.3 and Valkey 8.1.3, a restart of {node:node} may fail with \"Unrecoverable
  error: corrupted cluster config file\"."
explain: |
  Since 7.2 each shard has an ID, which master and replicas share, and which is stored in nodes.conf as shard-id=. A
  replica can write a different shard ID in a cluster that mixes 7.0 and 7.2, or because of bugs in 7.2 and in Valkey up
  to 8.1. The running cluster is not affected, but a server that loads such a file refuses to start.
evidence:
  - { source: "{file} {replica:node}", text: "shard-id={replica_shard}" }
  - { source: "{file} {master:node}", text: "shard-id={master_shard}" }
falsepositives:
  - "The replica was just assigned to another master, and the file will be updated at the next change."
references:
  - "redis/redis#12761"
  - "redis/redis#13428"
  - "redis/redis#14495"
  - "valkey-io/valkey#2171"
fix:
  - advice:
      - text: At the next restart, while the server is stopped, back up {file} and change the shard-id of {replica} to
          {master_shard}.
        if: uptime_seconds
      - text: While the server is stopped, give the replica its master's shard ID in the file. The command keeps a
          backup.
        if: not uptime_seconds
        shell: sed -i.before /^{id}/s/{replica_shard}/{master_shard}/ {file}
      - text: Upgrade to the latest patch release, which accepts such a file.
