title: A cluster member is missing from the node list of some nodes
severity: warning
basis: observation
fix_kind: repair
key: [node]
subjects: [node, observer]
# Wait five seconds, because gossip is random and can take more than two seconds to announce a new member to all nodes.
confirm: 5s
sql: |
  SELECT u.id AS id, u.node AS node, COUNT(*) AS lacking, MIN(u.observer) AS observer, MAX(u.known_by) AS known_by,
    GROUP_CONCAT(u.observer, ' ') AS unaware,
    MAX(u.answered) AS answered, n.host AS host, n.port AS port,
    IIF(MAX(m.slot_count) > 0, 'slots_unserved', 'none') AS effect,
    IIF(MAX(m.slot_count) > 0, 'error', NULL) AS severity,
    -- Most nodes have forgotten a node that the cluster does not need, so it was probably removed on purpose.
    IIF(MAX(m.slot_count) = 0 AND COUNT(*) > MAX(u.known_by) AND NOT EXISTS (
      SELECT 1 FROM shard AS s WHERE s.master = m.master AND s.live_replicas <= u.answered), 'removed', NULL) AS "case",
    -- Choose the replica with the highest replication offset, because the other replicas will sync from the new master.
    CASE WHEN MAX(m.slot_count) > 0 AND MAX(u.answered) = 0 AND MAX(m.elsewhere) IS NOT 1 THEN (
      SELECT r.node FROM member AS r JOIN replication AS p ON p.node = r.node JOIN node AS k ON k.node = r.node
      WHERE r.master_id = u.id AND k.keys > 0 AND NOT EXISTS (
        SELECT 1 FROM member AS o JOIN replication AS q ON q.node = o.node
        WHERE o.master_id = u.id AND q.link_status = 'up'
      )
      ORDER BY p.applied_offset DESC LIMIT 1) END AS successor
  FROM unknown_member AS u
  LEFT JOIN node AS n ON n.node = u.node
  LEFT JOIN member AS m ON m.id = u.id
  WHERE NOT EXISTS (SELECT 1 FROM ghost_member AS g WHERE g.id = u.id)
    -- A node that is still trying to join knows nobody, which handshake-stuck reports.
    AND u.observer NOT IN (SELECT o.node FROM member AS o
      WHERE o.observers = 0 AND o.role = 'master' AND o.slot_count = 0)
  GROUP BY u.id
message: "{node:node} is missing from CLUSTER NODES on {lacking:plural(node)} (for example, on {observer:node}){effect}"
impact: "Some nodes cannot redirect clients to the missing node, migrate slots to it or take part in its failover."
words:
  effect:
    slots_unserved: ". Its slots appear unassigned there. An accidental CLUSTER FORGET is a possible cause"
    none: ""
explain: |
  Membership spreads by gossip, so once a node has joined one member, all members list it within seconds. CLUSTER FORGET
  removes a node from one view only, and bans its ID there for a minute so that the command can be sent to all other
  nodes. If they do not receive the command within that minute, gossip adds the node again. Without such gossip, the
  node stays missing from that view. To remove the node, run CLUSTER FORGET on all nodes at once. To keep it, run
  CLUSTER MEET on the nodes that do not list it. A removed node keeps rejoining as long as it is running, so stop or
  reset it first. redis-cli --cluster check checks only one node's view and exits with code 0.
  To check manually: compare cluster_known_nodes of all nodes.
breaks: [agreement, service]
explains: [topology/machine-unreachable]
evidence:
  - { source: "CLUSTER NODES of {observer}", text: "no line with the ID {id}" }
  - { source: "CLUSTER NODES of {known_by:plural(other node)}", text: "{id} {node}" }
falsepositives:
  - "A node was just added or is being removed. Gossip takes a few seconds to propagate the change."
  - "The node ID is no longer used by any node. See ghost-node."
references:
  - "valkey-io/valkey#1251"
  - "redis/redis#2437"
  - "redis/redis#3948"
  - "valkey-io/valkey#2788"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "add the missing node again with CLUSTER MEET"
    risk: safe
    procedure: meet-node
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Unless you meant to remove the node, add it again, and scan again after 70 seconds.
        if: answered
        on: unaware
        run: CLUSTER MEET {node.host} {node.port} {node.bus_port}
      - text: If you meant to remove the node, stop it instead.
        if: answered
        on: node
        server: stop
        optional: true
      - text: If the node should stay in the cluster, bring it back and scan again. Start a master only if its data
          files are current, because the replicas will copy the master's dataset.
        if: not answered
      - text: If the master is permanently lost, promote the replica with the most recent data. Use TAKEOVER, because
          some nodes no longer list the master and will not vote for its replica. Writes that were not replicated will
          be lost.
        if: successor
        on: successor
        run: CLUSTER FAILOVER TAKEOVER
        optional: true
      - text: If the node and its data are permanently lost, review the plan for recovering without the node.
        if: [not answered, not successor]
        rcdoctor: fix {all.seed} --gone {id}
cases:
  removed:
    title: A node has been removed from only some nodes of the cluster
    fix_kind: choice
