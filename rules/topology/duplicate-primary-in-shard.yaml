title: A shard has two masters
severity: critical
data_loss: true
applies: ">=7.0"
key: [node, other]
subjects: [node, other]
confirm: 2s
sql: |
  SELECT a.node AS node, b.node AS other, COUNT(DISTINCT a.observer) AS observers, MIN(a.observer) AS observer,
    m.config_epoch AS epoch, o.config_epoch AS other_epoch,
    CASE WHEN m.config_epoch < o.config_epoch THEN a.node WHEN m.config_epoch > o.config_epoch THEN b.node END AS older,
    CASE WHEN m.config_epoch > o.config_epoch THEN a.node WHEN m.config_epoch < o.config_epoch THEN b.node END AS newer
  FROM advertised_endpoint AS a
  JOIN advertised_endpoint AS b ON b.source = a.source AND b.observer = a.observer AND b.shard_no = a.shard_no
    AND b.id > a.id
    AND b.role = 'master' AND b.health = 'online'
  LEFT JOIN member AS m ON m.id = a.id
  LEFT JOIN member AS o ON o.id = b.id
  WHERE a.source = 'CLUSTER SHARDS' AND a.role = 'master' AND a.health = 'online'
    -- CLUSTER RESET turns a replica into a master without slots, which is harmless because it accepts no writes.
    AND NOT EXISTS (SELECT 1 FROM node AS n WHERE n.node IN (a.node, b.node) AND n.slots_owned = 0)
    -- Just after a failover, CLUSTER SHARDS may list both the old and the new master as online.
    -- This is harmless if the old master is unreachable and owns no slots.
    AND NOT EXISTS (SELECT 1 FROM member AS x WHERE x.id IN (a.id, b.id) AND x.answered = 0 AND x.slot_count = 0)
  GROUP BY a.id, b.id
message: "{node:node} and {other:node} are both masters of the same shard"
impact: "Both masters may accept writes for the same slots, and the writes on one of them will be lost."
explain: |
  Since 7.2, all nodes of a shard have the same shard ID. If two of them report the master role at the same time, either
  one node missed a failover or the shard ID was copied with nodes.conf. The node with the lower config epoch is the
  former master.
  To check manually: CLUSTER SHARDS shows one entry with two nodes whose role is master.
symptom_of: [agreement]
evidence:
  - { source: "{observer:node} CLUSTER SHARDS", text: "{node} and {other} both master, online" }
  - { source: "config epochs", text: "{epoch} and {other_epoch}" }
falsepositives:
  - "The old master, marked as failed, right after a failover."
  - "A replica that is being promoted at this moment."
references:
  - "valkey-io/valkey#2279"
fix:
  - advice:
      - text: Compare the slots and config epochs that the two masters report. If their slots do not overlap, keep both
          as masters. They are separate shards with the same shard ID.
        run: CLUSTER NODES
      - on: other
        run: CLUSTER NODES
      - text: If the slots overlap, {older} will lose its dataset because it has the lower config epoch. Save the
          dataset, and copy the RDB file elsewhere when the save has finished.
        on: older
        run: BGSAVE
      - text: Then restore the cluster bus connection between the two masters. {older} becomes a replica once it learns
          that {newer} owns its slots.
