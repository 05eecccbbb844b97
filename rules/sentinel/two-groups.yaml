title: Sentinels list the master of one group as a replica of another
severity: critical
basis: observation
data_loss: true
key: [server]
subjects: { server: node, master: shard, old_master: shard }
confirm: 2s
sql: |
  SELECT r.replica AS server, r.name AS old_name, m.master AS old_master, b.name AS name, b.master AS master,
    MIN(r.node) AS old_node, MIN(b.node) AS node, REPLACE(GROUP_CONCAT(DISTINCT r.node), ',', ' ') AS old_nodes,
    REPLACE(GROUP_CONCAT(DISTINCT b.node), ',', ' ') AS nodes,
    IIF(MIN(r.down) = 1 AND MAX(b.down) = 0 AND MIN(b.role_reported = 'master'), 'not_yet', NULL) AS "case"
  FROM sentinel_replica AS r
  JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name AND m.master <> r.replica
    AND m.failover_state IS NOT 'reconf_slaves'
  -- A single Sentinel can monitor both groups, under different master names.
  JOIN sentinel_master AS b ON b.master = r.replica AND (b.node <> r.node OR b.name <> r.name)
  -- Sentinels that know each other belong to one group, and will soon agree on the master.
  WHERE NOT EXISTS (SELECT 1 FROM sentinel_peer AS p WHERE p.node = r.node AND p.name = r.name AND p.peer = b.node)
    AND r.node NOT IN (SELECT t.node FROM collection AS t
      WHERE t.status = 'timed_out' OR t.status = 'denied' AND t.collector = 'SENTINEL MASTERS')
  GROUP BY r.replica
message: >-
  {server:node} is the master of the group "{name}", but the Sentinels of the group "{old_name}" keep making it a
  replica of {old_master:node}
impact: >-
  Each time the server is reconfigured, the data of the group "{name}" is lost and replaced by the dataset of
  {old_master}.
explain: |
  Sentinels never remove a replica from their list automatically. If a replica is reused as the master of another group,
  the old Sentinels reconfigure it as a replica of its former master as soon as it reports the role "master". A replica
  that was moved to another master is claimed by both groups, and moved back and forth ("+fix-slave-config").
  To check manually: SENTINEL REPLICAS NAME on the old Sentinels still lists the server, and their logs show
  "+convert-to-slave".
breaks: [sentinel_failover, routing]
explains: [sentinel/watches-replica, replication/two-masters]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "{server}" }
  - { source: "{old_node:node} SENTINEL REPLICAS {old_name}", text: "{server}" }
falsepositives:
  - "Two groups of Sentinels intentionally monitor the same server as their master."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: >-
          If the group "{name}" has data of its own, stop its clients. Back up the RDB and AOF files of {server} and its
          replicas now, before a sync or save overwrites them.
      - text: Stop monitoring the group "{name}", so that its Sentinels can't undo the restore.
        on: nodes
        run: SENTINEL REMOVE {name}
      - text: Then stop the servers that you backed up, replicas first.
        on: server
        server: stop
        optional: true
      - text: While {old_master} is up, reset the Sentinels of the group "{old_name}" so that they no longer list these
          servers.
        on: old_nodes
        run: SENTINEL RESET {old_name}
      - text: >-
          Only then restore the backup on {server}, remove its replicaof line, and start the servers again. Point the
          other servers at {server}, and add the group "{name}" to its Sentinels again with SENTINEL MONITOR.
cases:
  not_yet:
    message: >-
      {server:node} is the master of the group "{name}", but the Sentinels of the group "{old_name}" still list it as a
      replica of {old_master:node}
    impact: "As soon as those Sentinels can connect and authenticate, they replace the data of the group \"{name}\"."
    subjects: [server]
    breaks: []
    explains: [auth/logins-refused, sentinel/server-out-of-reach]
    fix:
      - advice:
          - text: While {old_master} is up, reset the Sentinels of the group "{old_name}", so that they no longer list
              the server.
            on: old_nodes
            run: SENTINEL RESET {old_name}
  replica:
    title: Two groups of Sentinels manage the same replica
    severity: error
    basis: observation
    key: [replica]
    subjects: { replica: node, first_master: shard, second_master: shard }
    confirm: 2s
    sql: |
      WITH claim AS (
        SELECT r.replica AS replica, r.name AS name, m.master AS master, MIN(r.node) AS node, MIN(r.down) AS down,
          REPLACE(GROUP_CONCAT(DISTINCT r.node), ',', ' ') AS nodes
        FROM sentinel_replica AS r
        JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name AND m.master <> r.replica
        GROUP BY r.replica, r.name, m.master
      )
      SELECT a.replica AS replica, a.name AS first_name, a.master AS first_master, a.node AS first_node,
        a.nodes AS first_nodes, b.name AS second_name, b.master AS second_master, b.node AS second_node,
        b.nodes AS second_nodes, IIF(a.down AND b.down, 'warning', NULL) AS severity
      FROM claim AS a
      JOIN claim AS b ON b.replica = a.replica AND b.name > a.name AND b.master <> a.master
    message: >-
      {replica:node} is listed as a replica of two masters, "{first_name}" and "{second_name}", so the Sentinels keep
      switching it between them while it runs
    impact: >-
      Each time the replica changes masters, a full sync replaces its dataset. If the replica is promoted, one group may
      get the other group's data.
    evidence:
      - { source: "{first_node:node} SENTINEL REPLICAS {first_name}", text: "{replica}" }
      - { source: "{second_node:node} SENTINEL REPLICAS {second_name}", text: "{replica}" }
    fix:
      - advice:
          - text: Decide whether the replica belongs to the group "{first_name}" or "{second_name}". Stop the replica,
              and set replicaof in its config file to the master of that group.
            server: stop
            optional: true
          - text: >-
              While both masters are up, make the Sentinels of the other group forget the replica. Replace WRONG_NAME
              with that group's name. Then start the replica again.
            on: all.sentinels
            run: SENTINEL RESET {WRONG_NAME}
    breaks: []
    explains: [sentinel/watches-replica, replication/link-flapping, replication/replica-lagging]
  reported:
    title: A Sentinel keeps reconfiguring a replica
    severity: error
    basis: inferred_cause
    rests_on: repeated attempts to reconfigure the replica
    key: [server]
    subjects: [server, node]
    sql: |
      SELECT r.node AS node, r.peer AS server, r.count AS count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'replica-reconfigured'
    message: >-
      The Sentinel {node:node} made {count:plural(attempt)} to reconfigure the replica {server:node}, without lasting
      effect
    cause: >-
      the replica uses a different host name for the master, rejects REPLICAOF, or is changed back by other Sentinels or
      an operator
    impact: "The replica's clients are disconnected each time, and the replica may not be eligible for promotion."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Compare the replica's master_host with the address at the end of the quoted log line.
            on: server
            run: INFO replication
          - text: Look for other Sentinels or scripts that reconfigure the replica.
            on: server
            run: CLIENT LIST
