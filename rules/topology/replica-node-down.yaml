title: A replica is down
severity: error
basis: observation
fix_kind: repair
obstacles: [no_candidate]
key: [node]
subjects: { node: node, master: about }
confirm: 2s
sql: |
  SELECT m.node AS node, m.id AS id, m.master AS master, n.state AS state, n.detail AS detail,
    CASE WHEN n.state = 'not_redis' THEN 'other_program' WHEN b.reason = 'removed' THEN 'removed'
      ELSE 'none' END AS hint, m.fail_votes AS fail_votes, m.observers AS observers,
    (SELECT MIN(a.node) FROM node AS a WHERE a.state = 'answered') AS living, b.lasting AS lasting,
    MIN(w.name) AS name, MIN(w.node) AS sentinel, IIF(c.clustered, NULL, 'replication') AS "case"
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  LEFT JOIN absent_member AS b ON b.id = m.id
  JOIN (SELECT COALESCE(MAX(o.cluster_enabled), 1) AS clustered FROM node AS o) AS c
  LEFT JOIN sentinel_replica AS s ON s.replica = m.node
  -- After SENTINEL RESET, a Sentinel asks the master for the list of replicas.
  -- A reset is therefore advised only while the master is up.
  LEFT JOIN sentinel_master AS w ON w.node = s.node AND w.name = s.name AND w.down = 0
  -- Skip replicas that the other nodes can still reach. These replicas are running, but announce a wrong address or are
  -- unreachable only from rcdoctor.
  WHERE m.role = 'replica' AND m.elsewhere IS NOT 1
    -- In a cluster, the rule machine-unreachable reports nodes that time out.
    -- Outside a cluster, this rule reports them.
    AND (n.state = 'refused' OR IIF(c.clustered, n.state = 'not_redis',
      is_unreachable(n.state) AND m.fail_votes * 2 > m.observers))
  GROUP BY m.node, m.id
message: "The replica {node:node} is down{hint}"
impact: "The shard has one fewer replica. If the master fails with no replica left, its slots go down."
words:
  hint:
    other_program: ". Another process is listening on its port"
    removed: ". Its files are missing from its host"
    none: ""
explain: |
  The cluster keeps working when a replica fails: slots belong to masters, so cluster_state stays ok. redis-cli
  --cluster check exits with code 0 as well. A failed replica is therefore easy to miss until its master fails and no
  replica can be promoted. "Connection refused" proves that no process is listening on the port. A timeout is
  inconclusive, because the host may be unreachable. Without a cluster, a master stops listing a replica as soon as its
  connection closes. Only Sentinels still list it (s_down in SENTINEL REPLICAS NAME), and they never remove it
  automatically.
  To check manually: CLUSTER NODES on any live node shows "slave,fail" and "disconnected" for the replica.
symptom_of: [startup, process]
breaks: [responses]
explains: [topology/machine-unreachable]
evidence:
  - { source: "connect to {node:address}", text: "{state}" }
  - { source: "connect to {node:address}", text: "{detail}" }
  - { source: "CLUSTER NODES of the other nodes", text: "{fail_votes} of {observers} mark it as failed" }
falsepositives:
  - "Only rcdoctor can't reach the replica. The other nodes report it as healthy."
  - "The server is running, but reports that it is loading, is busy or requires a password."
  - "The replica was replaced but never removed. Remove it with CLUSTER FORGET."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Start the server with the directory that contains its nodes.conf. It rejoins as a replica and syncs
          automatically.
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
cases:
  replication:
    message: "The replica {node:node} is down. The current master is {master:node}"
    impact: "The master has one fewer replica. If none is left, no failover is possible."
    evidence:
      - { source: "connect to {node:address}", text: "{state}" }
      - { source: "its replicas and Sentinels", text: "{fail_votes} of {observers} can't reach it" }
    fix:
      - title: "restart or replace the nodes that are down, using the most recent data"
        risk: disruptive
        procedure: recover-nodes
      - advice:
          - text: Check that the replica's host is up and reachable.
            if: not state = refused
            shell: ping -c 3 {node.host}
            where: local
            read_only: true
          - text: Start the replica, which then syncs automatically.
            if: not hint = removed
            server: start
          - text: Find out from the log why the server stopped.
            if: not hint = removed
            server: log
          - text: If the replica is permanently lost, reset the Sentinels one at a time, 30 seconds apart, to remove the
              replica from their lists.
            if: not hint = removed
            on: all.sentinels
            run: SENTINEL RESET {name}
            optional: true
          - text: The replica's files are missing, so set up a new replica to replace it.
            if: hint = removed
          - text: Remove the old replica from the Sentinels.
            if: hint = removed
            on: all.sentinels
            run: SENTINEL RESET {name}
  reported:
    basis: observation
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'replica-failed'
    message: "The replica {node:node} is marked as failed"
    impact: "The shard has one fewer replica."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Scan the node to see whether it is stopped, frozen or unreachable at this address.
            rcdoctor: scan {node}
