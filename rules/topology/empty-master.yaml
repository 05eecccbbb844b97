title: A master owns no slots
severity: notice
basis: observation
fix_kind: choice
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT m.node AS node, n.keys AS keys, (SELECT COUNT(*) FROM member AS r WHERE r.master = m.node) AS replicas,
    (SELECT s.master FROM shard AS s ORDER BY s.live_replicas, s.master LIMIT 1) AS neediest,
    (SELECT s.master_id FROM shard AS s ORDER BY s.live_replicas, s.master LIMIT 1) AS neediest_id
  FROM member AS m
  JOIN node AS n ON n.node = m.node AND n.state = 'answered'
  WHERE m.role = 'master' AND m.slot_count = 0 AND m.observers > 0 AND n.slots_owned = 0
    AND EXISTS (SELECT 1 FROM shard AS s)
    AND NOT EXISTS (SELECT 1 FROM open_slot AS o WHERE o.node = m.node OR o.peer = m.node)
message: "{node:node} is a master without slots"
impact: "A master without slots serves no keys, does not vote in failover elections and adds no redundancy."
explain: |
  A node that joins a cluster is a master without slots until it is assigned slots or configured as a replica.
  Resharding all slots away from a master has the same result.
  To check manually: its line in CLUSTER NODES shows master and ends after "connected".
explains: [slots/slots-unbalanced]
evidence:
  - { source: "CLUSTER NODES", text: "{node} is a master, no slots" }
falsepositives:
  - "The node was just added, or slots are being migrated to it."
  - "The node was emptied in preparation for its removal."
references:
  - "redis/redis#3043"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - title: "make the empty master a replica, or migrate slots to it if no shard needs a replica"
    risk: disruptive
    procedure: use-empty-master
  - advice:
      - text: Unless you plan to assign slots to the node or to remove it, make it a replica of {neediest}, which has
          the fewest replicas.
        if: [not keys, not replicas]
        run: CLUSTER REPLICATE {neediest_id}
      - text: The node still contains keys that clients cannot reach. Back them up before you give the node slots, make
          it a replica or remove it.
        if: keys
        rcdoctor: backup {node} backup-{node.port}
