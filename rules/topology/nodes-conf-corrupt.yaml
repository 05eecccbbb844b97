title: A nodes.conf file is corrupt
severity: critical
basis: observation
fix_kind: repair
blocks: [start, restart]
key: [file]
subjects: [node]
optional: [nodes_conf_member, config_file]
sql: |
  WITH damaged AS (
    SELECT n.*, f.port AS port,
      -- If the config file has no address, the host is a default or the name of a directory.
      IIF(f.host GLOB '*[.:]*' AND NOT is_host_name(f.host) AND NOT is_loopback(f.host), f.host, NULL) AS ip
    FROM nodes_conf AS n LEFT JOIN config_file AS f ON f.file = n.origin WHERE n.state = 'corrupt'
  ),
  remaining AS (
    SELECT d.file AS file, d.first_id AS id FROM damaged AS d
    UNION SELECT d.file, m.id FROM damaged AS d JOIN nodes_conf_member AS m ON m.file = d.file
  ),
  -- Clusters may share ports and addresses, so only a common node ID proves that two files belong to one cluster.
  peer AS (
    SELECT DISTINCT k.file AS file, p.file AS peer_file, p.current_epoch AS epoch
    FROM remaining AS k JOIN nodes_conf_member AS m ON m.id = k.id
    JOIN nodes_conf AS p ON p.file = m.file AND p.state = 'ok'
  ),
  -- SQLite takes peer_file from the row with the highest epoch.
  proved AS (
    SELECT d.file AS file, m.id AS id, p.peer_file AS peer_file, MAX(p.epoch) AS epoch
    FROM damaged AS d JOIN peer AS p ON p.file = d.file JOIN nodes_conf_member AS m ON m.file = p.peer_file
    -- Without its own line, the node must be the only member that matches the config file and has no other nodes.conf.
    WHERE COALESCE(m.id = d.my_id, port_of(m.address) = d.port AND COALESCE(host_of(m.address) = d.ip, 1))
      AND NOT EXISTS (SELECT 1 FROM nodes_conf AS o WHERE o.my_id = m.id AND o.file <> d.file)
    GROUP BY d.file HAVING COUNT(DISTINCT m.id) = 1
  ),
  unshared AS (SELECT p.* FROM proved AS p GROUP BY p.id HAVING COUNT(*) = 1)
  SELECT n.node AS node, n.file AS file, n.problem AS problem, n.problems AS problems, u.id AS own_id,
    u.peer_file AS peer_file, IIF(r.node IS NULL, NULL, 'running') AS "case"
  FROM damaged AS n
  LEFT JOIN unshared AS u ON u.file = n.file
  LEFT JOIN node AS r ON r.node = n.node AND r.state = 'answered' AND r.uptime_seconds > 0
  -- Older servers rewrite nodes.conf in place, so the file can look corrupt during a write.
  -- Skip a file that a running node changed in the last two seconds.
  WHERE r.node IS NULL OR COALESCE(n.age_seconds, 2) >= 2
message: "The cluster state file {file} of {node:node} is corrupt ({problem})"
impact: >-
  The server cannot start with this file. Emptying or deleting the file drops the node from the cluster. If the node is
  a master without a replica, its slots then stay down.
explain: |
  The server writes nodes.conf itself. The file contains the node ID, the other nodes, the slot assignments and, in the
  final vars line, the epochs. It is the only cluster state that persists across restarts. A full disk, a host crash or
  an editor can truncate the file. The server then logs "Unrecoverable error: corrupted cluster config file" and exits.
  An empty file is different: the server assumes it is a new node and generates a new ID. Do not empty the file to make
  the server start, because it would start as an unknown node without slots.
  rcdoctor rebuilds the file only if a node ID that remains in the file identifies the cluster, and exactly one member
  of that cluster can be the damaged node.
breaks: [startup]
explains: [topology/failover-stuck, topology/node-identity-lost]
evidence:
  - { source: "{file}", text: "{problem}" }
  - { source: "{file}", text: "{problems:plural(problem)} in total" }
falsepositives:
  - "The file is missing: the node was never started."
  - "The file is empty because the node is new or was reset intentionally."
references:
  - "redis/redis#13353"
  - "redis/redis#14137"
  - "src/cluster.c"
fix:
  - title: "rebuild the nodes.conf of the stopped node from the file of another node"
    risk: safe
    procedure: rebuild-nodes-conf
  - advice:
      - text: Back up the damaged file. Do not delete or empty it while the node owns slots.
        shell: cp -pn {file} {file}.damaged
      - text: Run CLUSTER NODES on another node to see whether the damaged node owns slots. Only a node without slots
          can start without its nodes.conf, and then join as a new replica.
      - if: node.peer
        on: node.peer
        run: CLUSTER NODES
      - text: A node that owns slots loses them unless it starts with a valid file. rcdoctor fix rebuilds the file if it
          can read the nodes.conf of another node. To do that by hand, only the node's own line may have the flags
          "myself,master", and that line must not have "fail".
cases:
  running:
    impact: "The server keeps running with the state in its memory, but cannot start again with this file."
    fix:
      - title: "make {node} rewrite its nodes.conf"
        risk: safe
        on: node
        run: [CLUSTER, SAVECONFIG]
        check: { gone_within: 10s }
      - advice:
          - text: Make the node rewrite the file. Do not restart the node before that has succeeded.
            run: CLUSTER SAVECONFIG
  reported:
    basis: observation
    key: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'nodes-conf-corrupt'
    message: "{node:node} cannot load its nodes.conf. The error is \"{text}\""
    impact: "The server does not start."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Do not delete the file, which contains the node ID and slots. Run this in the server's data directory
              to find the damaged line.
            rcdoctor: scan nodes.conf
