title: The cluster still lists a node ID that no examined server has
severity: warning
basis: observation
fix_kind: repair
key: [id]
subjects: { address: node, master: shard }
sql: |
  SELECT g.id AS id, g.address AS address, g.observers AS observers, g.flags AS flags, g.new_id AS new_id,
    g.role AS role, m.master AS master,
    (SELECT MIN(n.node) FROM node AS n WHERE n.state = 'answered' AND n.known_nodes > 1) AS living
  FROM ghost_member AS g
  LEFT JOIN member AS m ON m.id = g.id
  -- Skip stale node IDs that still own slots, because the rule shard-down reports lost masters.
  WHERE g.slot_count = 0
message: "{observers:plural(node still lists|nodes still list)} the node ID {id}, which no examined server has"
impact: "Clients and tools that read CLUSTER NODES keep trying to connect to the stale entry, and may count it as a
  replica."
explain: |
  A node is identified by its node ID, kept in nodes.conf. When a node is reset (CLUSTER RESET HARD) or starts without
  its nodes.conf, it gets a new ID. The other nodes detect the mismatch at the next ping, clear the address of the old
  ID, and keep its entry with the noaddr flag. The entry is never removed automatically, and redis-cli --cluster check
  does not report it.
  To check manually: CLUSTER NODES shows an entry with noaddr or ":0@0".
explains: [topology/orphaned-master]
evidence:
  - { source: "CLUSTER NODES of {observers:plural(node)}", text: "{id} {flags}" }
  - { source: "current node ID at that address", text: "{new_id}" }
falsepositives:
  - "The node is down but still has its address. See node-down or replica-node-down."
  - "The entry still owns slots. In that case, its data is missing, and you must not remove it with CLUSTER FORGET."
references:
  - "valkey-io/valkey#1757"
  - "redis/redis#2965"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "remove the stale node ID from all nodes with CLUSTER FORGET"
    risk: safe
    procedure: forget-node
  - advice:
      - text: Remove the old node ID from every node. Run all these commands within one minute.
        on: all.servers
        run: CLUSTER FORGET {id}
cases:
  reported:
    title: A node has a new node ID, and the cluster still lists the old one
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.peer AS id, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'id-replaced'
    message: "{node:node} has a new node ID. The other nodes list its old ID until you remove it with CLUSTER FORGET"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Do not remove the old node ID while it owns slots. Replace CLUSTER_MEMBER with the address of a node
              that is still in the cluster, and review the repair plan.
            rcdoctor: fix {CLUSTER_MEMBER}
