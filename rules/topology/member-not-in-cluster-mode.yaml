title: A cluster node was started without cluster mode
severity: error
basis: observation
for: cluster
predicts_startup: true
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, m.role AS role, m.slot_count AS slot_count, m.fail_votes AS fail_votes,
    m.observers AS observers, n.detail AS detail, IIF(m.slot_count > 0, 'critical', NULL) AS severity
  FROM node AS n
  JOIN member AS m ON m.node = n.node AND m.observers > 0
  -- If the peers still reach the member, rcdoctor has found another server, as can happen beside a tunnel.
  WHERE n.state = 'not_cluster' AND m.elsewhere IS NOT 1
message: "{node:node} is listed as a {role} in the cluster, but runs as a standalone server"
impact: "The node no longer takes part in the cluster. Clients that connect to it read and write data outside the
  cluster."
explain: |
  The process was started without cluster-enabled yes, because it used a different config file or no config file. The
  server does not connect to the cluster bus, so the other nodes mark it as failed. Meanwhile it acts as a standalone
  master, serves all its keys, and accepts writes for slots that other nodes own. These writes are unknown to the
  cluster. redis-cli --cluster check prints an error for this node but exits with code 0.
  To check manually: CLUSTER INFO on the server returns "ERR This instance has cluster support disabled".
breaks: [replication, election]
explains: [config/cluster-mode-off, topology/shard-down]
evidence:
  - { source: "{node:node}", text: "{detail}" }
  - { source: "CLUSTER NODES of the other nodes",
      text: "{role} with {slot_count:plural(slot)}; {fail_votes} of {observers} mark it as failed" }
falsepositives:
  - "The server does not belong to any cluster and was specified as a target by mistake."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
  - "src/server.c"
fix:
  - advice:
      - text: Check that this is the same server, and not an unrelated one that has taken over the address.
        run: INFO server
      - text: Check whether the server has accepted writes in standalone mode. Back up those keys, because they may be
          lost when the server rejoins.
        run: INFO keyspace
      - if: not in files
        rcdoctor: backup {node} backup-{node.port}
      - text: Enable cluster mode in the config file.
        config: cluster-enabled yes
      - text: After the backup, restart the server with that config file, in the directory that contains its nodes.conf.
        server: restart
        optional: true
cases:
  reported:
    basis: observation
    client_effect: none
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'cluster-mode-off'
    message: "{node:node} was a cluster node, but has restarted without cluster mode"
    impact: "If the node was a master, its slots are down. Otherwise its shard has one fewer replica."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Make sure that the server is started with its config file, and that the file enables cluster mode.
            config: cluster-enabled yes
