title: A master is down
severity: error
basis: observation
fix_kind: repair
client_effect: slots_down
for: cluster
obstacles: [master_down]
key: [node]
subjects: { node: node, successor: shard }
confirm: 2s
sql: |
  SELECT m.node AS node, m.id AS id, m.slot_count AS slot_count, n.state AS state, n.detail AS detail,
    CASE WHEN n.state = 'not_redis' THEN 'other_program' WHEN b.reason = 'removed' THEN 'removed'
      WHEN s.node IS NOT NULL THEN 'no_ssh' ELSE 'none' END AS hint,
    m.fail_votes AS fail_votes, m.observers AS observers, IIF(m.slot_count = 0, 'replaced', NULL) AS "case",
    IIF(m.slot_count > 0, 'critical', NULL) AS severity, b.lasting AS lasting,
    (SELECT MIN(a.node) FROM node AS a WHERE a.state = 'answered') AS living,
    (SELECT s.live_replicas FROM shard AS s WHERE s.master = m.node) AS live_replicas,
    -- A failover often leaves the new master without a live replica.
    -- A master that has no live replica is therefore the best guess for the node that was promoted.
    CASE WHEN m.slot_count = 0 THEN (SELECT MIN(s.master) FROM shard AS s WHERE s.live_replicas = 0) END AS successor
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  LEFT JOIN absent_member AS b ON b.id = m.id
  LEFT JOIN collection AS s ON s.node = m.node AND s.collector = 'host' AND s.detail LIKE '%Connection refused%'
    -- If another node on the same host responds, the host is up.
    -- A refused SSH connection then only means that the host has no SSH server.
    AND NOT EXISTS (SELECT 1 FROM node AS o WHERE o.host = n.host AND o.state = 'answered')
  WHERE m.role = 'master'
    -- Skip masters that are running at another address, and masters that time out and may be behind a network
    -- partition. Other rules report both cases.
    AND n.state IN ('refused', 'not_redis') AND m.elsewhere IS NOT 1
message: "The master {node:node} is down, and its slots are not served{hint}"
impact: "Requests for these slots fail until the master returns or a replica is promoted."
words:
  hint:
    other_program: ". Another process is listening on its port"
    no_ssh: ". The host also refuses SSH connections"
    removed: ". Its files are missing from its host"
    none: ""
  owns: { slots: ", and still owns the slots {slots:slots}", nothing: "" }
explain: |
  When a master stops responding on the cluster bus, the other nodes first mark it as PFAIL (fail?), and after
  cluster-node-timeout a majority of masters marks it as failed. Then its replicas hold an election, and the winner
  takes over its slots within seconds. A failed master without slots has already been replaced. Its shard is available
  again, and the node will rejoin as a replica. If a failed master still owns slots, no failover has taken place. Check
  whether its replicas are down, failover is disabled, the replication link is broken, or the majority of masters is
  lost. "Connection refused" means that no process is listening on the port, or that a firewall rejects the connection.
  To check manually: CLUSTER NODES on any live node shows "master,fail" and the slots that it still owns.
symptom_of: [startup, process]
breaks: [responses]
explains: [topology/replica-follows-dead-or-replica]
evidence:
  - { source: "connect to {node:address}", text: "{state}" }
  - { source: "connect to {node:address}", text: "{detail}" }
  - { source: "CLUSTER NODES of the other nodes", text: "{fail_votes} of {observers} mark it as failed" }
falsepositives:
  - "Only rcdoctor can't reach the node. The other nodes report it as healthy."
  - "The server is running, but reports that it is loading, is busy, has reached maxclients or requires a password."
  - "A process that accepts connections but does not respond is frozen, not down."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Do not start the master before a replica has been promoted. The replicas would copy the master's dataset,
          even an empty one. If there is still no failover after cluster-node-timeout, find out why.
        if: not live_replicas = 0
        rcdoctor: why "no failover" {all.seed}
      - text: No replica can be promoted, so start the master with the directory that contains its nodes.conf and data
          files.
        if: [live_replicas = 0, not hint = other_program removed]
        server: start
      - text: As root, identify the process that uses the port. Free the port before you start the server.
        if: hint = other_program
        shell: ss -ltnp sport = :{node.port}
        read_only: true
      - text: Find out from the log why the server stopped.
        if: not hint = removed
        server: log
      - text: If the node and its data are permanently lost, review the plan for recovering without the node.
        rcdoctor: fix {all.seed} --gone {node}
cases:
  replaced:
    title: A master without slots is down
    client_effect: none
    message: "The master {node:node} is down, and owns no slots{hint}"
    impact: "If a replica has taken its place, that shard has one fewer replica until the node returns."
    fix:
      - title: "restart or replace the nodes that are down, using the most recent data"
        risk: disruptive
        procedure: recover-nodes
      - advice:
          - text: Start the server with the directory that contains its nodes.conf. A former master rejoins as a
              replica and syncs automatically.
            if: not hint = other_program removed
            server: start
          - text: As root, identify the process that uses the port. Free the port before you start the server.
            if: hint = other_program
            shell: ss -ltnp sport = :{node.port}
            read_only: true
          - text: Find out from the log why the server stopped.
            if: not hint = removed
            server: log
          - text: If the node and its data are permanently lost, review the plan for recovering without the node.
            rcdoctor: fix {all.seed} --gone {node}
  reported:
    client_effect: none
    title: A node is marked as failed
    basis: observation
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text, r.slots AS slots, IIF(r.slot_count > 0, 'slots',
        'nothing') AS owns
      FROM reported_fault AS r WHERE r.kind = 'master-failed'
    message: "{node:node} is marked as failed{owns}"
    impact: "Any slots that the node owns are not served, and its shard has less redundancy."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Scan the node to see whether it is stopped, frozen or unreachable at this address.
            rcdoctor: scan {node}
          - text: >-
              If the node is a stopped master with a replica, wait for the failover. Starting the master earlier could
              overwrite the replica's data. After the failover, start the old master with its original nodes.conf and
              data files.
  suspected:
    title: A node may be down
    severity: warning
    basis: observation
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text, u.node AS reporter,
        IIF(u.node IS NULL, 'suspected', 'missed_by_check') AS "case"
      FROM reported_fault AS r
      -- An unreachable node can explain an uncovered-slots error, because redis-cli --cluster counts only the slots of
      -- reachable nodes.
      LEFT JOIN reported_fault AS u ON u.kind = 'slots-uncovered' AND u.source = r.source
      WHERE r.kind IN ('node-suspected', 'node-unreachable')
    message: "{node:node} is reported as unreachable by one node or client. The input does not show whether other nodes
      can reach it"
    impact: "The node will be marked as failed if a majority of the masters cannot reach it."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Scan the node to see whether it is stopped, frozen or unreachable at this address.
            rcdoctor: scan {node}
  missed_by_check:
    client_effect: none
    title: A cluster check can't reach a node
    severity: error
    subjects: { node: about }
    breaks: []
    symptom_of: []
    explains: [slots/slot-uncovered]
    message: "redis-cli --cluster cannot reach {node:node}, and the reachable nodes do not own all slots"
    impact: "Clients that can't reach the node can't use any slots that it owns."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Scan the cluster to see whether the node is stopped or has a new address. Don't assign the missing
              slots to other masters, because clients would lose access to the existing keys.
            rcdoctor: scan {reporter}
