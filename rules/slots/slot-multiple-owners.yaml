title: Two masters claim the same slots
severity: critical
basis: observation
data_loss: true
fix_kind: repair
predicts_startup: true
key: [node, other, slots]
subjects: { node: node, other: node, slots: slots }
confirm: 2s
sql: |
  SELECT c.node AS node, c.other AS other, c.slots AS slots, c.slot_count AS slot_count, c.epoch AS epoch,
    c.other_epoch AS other_epoch, c.keys AS keys, c.other_keys AS other_keys,
    n.id AS node_id, o.id AS other_id,
    CAST(c.slots AS INTEGER) AS first_slot
  FROM slot_conflict AS c
  LEFT JOIN node AS n ON n.node = c.node
  LEFT JOIN node AS o ON o.node = c.other
message: "{node:node} and {other:node} both claim to own {slot_count:plural(slot)} ({slots:slots})"
impact: "Both masters may accept writes for these slots. The writes on one of them will be lost when the conflict is
  resolved."
explain: |
  Each of the two masters lists the slots in its own line of CLUSTER NODES. As soon as they exchange messages, the
  master with the lower config epoch yields and drops the slots. If the conflict persists, the masters cannot
  communicate (a partition, two clusters that were merged), or their epochs are equal. Before you resolve the conflict,
  check where the keys are. The master with the higher epoch should keep the slots, unless only the other master holds
  keys.
  To check manually: run CLUSTER NODES on both masters, and compare the lines marked myself.
symptom_of: [agreement]
explains: [slots/slot-view-disagreement, slots/keys-in-unowned-slot, traffic/moved-loop]
evidence:
  - { source: "{node:node}, own line", text: "{slots}, config epoch {epoch}, {keys} keys" }
  - { source: "{other:node}, own line", text: "{slots}, config epoch {other_epoch}, {other_keys} keys" }
falsepositives:
  - "A failover is running: the old master steps down at the first message from the new one."
  - "A reshard is running. The target claims a slot first, and the source releases it at the next ping. The second
    sample then shows a different slot."
references:
  - "redis/redis#5681"
  - "redis/redis#1799"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "assign the slots to the master that holds their keys (if both or neither do, the higher config epoch wins)"
    risk: disruptive
    procedure: settle-owners
  - advice:
      - text: >-
          Stop writes to these slots, and compare their keys on both nodes, one slot at a time. The node that loses a
          slot deletes its keys in that slot, so back up those keys first.
        run: CLUSTER GETKEYSINSLOT {first_slot} 100
      - on: other
        run: CLUSTER GETKEYSINSLOT {first_slot} 100
      - rcdoctor: backup {node} {other} backup-{node.port}
      - text: "{node} holds no keys in these slots, so assign each slot to {other}."
        if: keys = 0
        run: CLUSTER SETSLOT {first_slot} NODE {other.id}
      - text: Set NEW_OWNER to the node whose keys you want to keep, and raise its config epoch. The other node then
          gives up the slots. After a failover, that is the new master, because the old master lacks the later writes.
        if: not keys = 0
        on: NEW_OWNER
        run: CLUSTER BUMPEPOCH
cases:
  capture:
    basis: observation
    parameters:
      seconds: { default: 2, unit: "s", meaning: "time for which two masters may claim a slot during its migration" }
    sql: |
      SELECT c.node AS node, c.other AS other, c.slots AS slots, c.slot_count AS slot_count,
        c.config_epoch AS epoch, c.other_epoch AS other_epoch,
        CAST(c.seconds AS INTEGER) AS seconds, c.frame AS frame
      FROM bus_slot_claim AS c
      WHERE c.seconds >= :seconds
    message: "{node:node} and {other:node} both claim to own {slot_count:plural(slot)} ({slots:slots}). Their config
      epochs in frame {frame} are {epoch} and {other_epoch}"
    evidence:
      - { source: "{node:node} and {other:node}",
          text: "both claimed {slots} for {seconds:duration} at least: frame {frame}" }
    fix:
      - advice:
          - text: Stop writes to these slots, and review the repair plan. rcdoctor checks which node holds the keys
              before it chooses an owner.
            rcdoctor: fix {node}
