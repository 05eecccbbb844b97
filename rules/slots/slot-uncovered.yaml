title: Some slots have no owner
severity: critical
basis: observation
fix_kind: repair
client_effect: slots_down
predicts_startup: true
key: [slots]
subjects: { owner: node, slots: slots }
confirm: 2s
sql: |
  SELECT GROUP_CONCAT(g.slots) AS slots, SUM(g.slot_count) AS slot_count, g.owner AS owner,
    g.owner_reason AS owner_reason, SUM(g.keys) AS keys,
    g.first_slot AS first_slot, g.last_slot AS last_slot
  FROM slot_gap AS g
  WHERE EXISTS (SELECT 1 FROM member AS m WHERE m.slot_count > 0)
  -- Combine all unassigned slot ranges into one row. MAX() makes SQLite take the suggested owner from
  -- the largest range.
  GROUP BY '' HAVING MAX(g.slot_count) > 0
message: "{slot_count:plural(slot has|slots have)} no owner: {slots:slots}"
impact: "Keys in unassigned slots cannot be read or written. With cluster-require-full-coverage yes (the default), the
  entire cluster replies with CLUSTERDOWN."
explain: |
  A cluster divides all keys into 16384 slots, and each slot must belong to one master. No node lists these slots, so no
  node may serve them. By default one missing slot is enough to stop the whole cluster, because
  cluster-require-full-coverage is yes. Slots lose their owner when a reshard or CLUSTER DELSLOTS is interrupted, or
  when a master that owns slots is removed with CLUSTER FORGET. The keys are not necessarily lost: a master keeps the
  keys of a slot that it no longer claims. So the slot must go back to the node that holds its keys. Assigning it to any
  other node makes the keys inaccessible. In a capture, either clients get "CLUSTERDOWN Hash slot not served", or the
  slots are missing from the bus messages of all live masters. The slots of a failed master are also missing from these
  messages until a replica is promoted.
  To check manually: CLUSTER INFO shows cluster_slots_assigned below 16384 on every node, and CLUSTER COUNTKEYSINSLOT on
  each master shows which of them holds keys of the slot.
symptom: true
symptom_of: [slot_owners]
breaks: [service]
explains: [slots/keys-in-unowned-slot]
evidence:
  - { source: "CLUSTER NODES of all nodes", text: "slots {slots:slots}: not assigned to any node" }
  - { source: "most likely owner ({owner_reason})", text: "{owner}" }
falsepositives:
  - "The cluster is currently being created manually."
  - "An owner that is down still owns its slots. See shard-down or node-down."
  - "A reshard is running. The new owner of a slot is propagated within one round of gossip."
  - "A master is missing from the capture, so slot coverage can't be determined."
references:
  - "redis/redis#4375"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "assign the slots to their most likely previous owner"
    risk: disruptive
    procedure: add-uncovered-slots
  - advice:
      - text: If the nodes.conf of a stopped master lists these slots, skip the other steps. Follow the advice for that
          master if this report has any, and otherwise start it.
      - text: Find the master that holds the keys of these slots. If you assign the slots to another master, clients
          cannot reach the keys.
        on: all.masters
        run: CLUSTER COUNTKEYSINSLOT {first_slot}
      - text: Set NEW_OWNER to the master that holds the keys, and assign the slot to it. If no master has keys, choose
          the one with the fewest slots.
        if: slot_count = 1
        on: NEW_OWNER
        run: CLUSTER ADDSLOTS {first_slot}
      - text: Set NEW_OWNER to the master that holds the keys, and assign each range to it. If no master has keys,
          choose the one with the fewest slots. Before Redis 7.0, add the slots individually.
        if: not slot_count = 1
        on: NEW_OWNER
        run: CLUSTER ADDSLOTSRANGE {first_slot} {last_slot}
cases:
  no_slots:
    basis: observation
    for: cluster
    key: []
    subjects: []
    confirm: 3s
    client_effect: cluster_down
    explains: [slots/keys-in-unowned-slot]
    sql: |
      SELECT MIN(c.node) AS node, COUNT(*) AS nodes
      FROM cluster_info AS c
      JOIN node AS n ON n.node = c.node AND n.origin = 'observed'
      -- cluster_known_nodes also counts handshakes that have not completed.
      WHERE c.known_nodes > 1 AND c.node IN (SELECT m.node FROM member AS m WHERE m.observers > 0)
      HAVING MAX(c.slots_assigned) = 0
    message: "The nodes have joined the cluster, but no slots have been assigned"
    impact: "All commands that access a key fail with CLUSTERDOWN."
    evidence: [{ source: "{node:node} CLUSTER INFO", text: "cluster_slots_assigned:0" }]
    fix_kind: repair
    fix:
      - { title: "divide the slots among the nodes", risk: disruptive, procedure: divide-slots }
      - advice:
          - text: Give each master the slots that it owned before, or clients will not find the existing keys. Set
              OLD_OWNER to the master, and FIRST_SLOT and LAST_SLOT to its range. Before Redis 7.0, add the slots
              individually.
            on: OLD_OWNER
            run: CLUSTER ADDSLOTSRANGE {FIRST_SLOT} {LAST_SLOT}
  capture:
    basis: observation
    subjects: []
    client_effect: none
    sql: |
      SELECT c.missing AS slots, c.missing_count AS slot_count, c.masters AS masters, c.frame AS frame
      FROM bus_coverage AS c
      -- A slot is known to have no owner only if the capture includes cluster bus messages from every master.
      WHERE c.missing_count > 0 AND c.unheard = 0 AND c.masters > 0
    message: "{slot_count:plural(slot is|slots are)} not owned by any live master ({slots:slots}). This is based on
      messages from {masters:plural(master)} (frame {frame})"
    evidence:
      - { source: "the messages of {masters:plural(master)}", text: "no node claims {slots}: frame {frame}" }
    fix:
      - advice:
          - text: If the master of these slots is down, start it.
          - text: Review the plan that assigns the missing slots to the master that holds their keys.
            rcdoctor: fix {all.seed}
  not_served:
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        MIN(e.first_frame) AS first_frame, MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      WHERE e.code = 'CLUSTERDOWN' AND e.reason = 'Hash slot not served'
        -- Errors before CLUSTER ADDSLOTS are normal, because the cluster was still being created.
        AND NOT EXISTS (
          SELECT 1 FROM traffic_command AS c
          -- In a truncated packet, CLUSTER ADDSLOTS may appear as just CLUSTER.
          WHERE c.node = e.node AND c.command IN ('CLUSTER', 'CLUSTER ADDSLOTS', 'CLUSTER ADDSLOTSRANGE')
            AND c.last_frame > e.last_frame
        )
      GROUP BY e.node
    message: "{node:node} rejected {count:plural(request)} from {clients:plural(client)} because the requested slots
      have no owner (first in frame {first_frame})"
    evidence:
      - { source: "{node:node}", text: "-CLUSTERDOWN Hash slot not served: first in frame {first_frame}" }
    fix:
      - advice:
          - text: Review the plan that assigns the missing slots to the master that holds their keys.
            rcdoctor: fix {node}
  reported:
    title: Not all slots are served
    severity: error
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'slots-uncovered'
    message: "{node:node} reports that some slots are unassigned or belong to an unreachable master"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: >-
              Check whether the slots have an owner before you assign them to another master. Slots can appear
              unassigned when their owner is down or rejects the password.
            rcdoctor: scan {node}
  unlisted:
    severity: warning
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.slots AS slots, r.slot_count AS slot_count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'slots-unlisted'
    message: "{slot_count:plural(slot has|slots have)} no owner ({slots:slots}), unless the pasted output is incomplete"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Check in the complete node list whether the slots have an owner.
            run: CLUSTER NODES
  slot_map:
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT m.node AS node, m.client AS client, 16384 - m.covered_slots AS slot_count, MAX(m.last_frame) AS frame
      FROM traffic_slot_map AS m
      GROUP BY m.node
      -- An incomplete slot map is normal while a cluster is being created, so ignore maps that were sent before the
      -- last CLUSTER ADDSLOTS.
      HAVING m.covered_slots < 16384 AND MAX(m.last_frame) > (
        SELECT COALESCE(MAX(c.last_frame), 0) FROM traffic_command AS c WHERE c.command LIKE 'CLUSTER ADDSLOTS%')
    message: "{node:node} sent the client {client} a slot map in which {slot_count:plural(slot has|slots have)} no owner
      (frame {frame})"
    evidence:
      - { source: "{node:node} to {client}", text: "CLUSTER SLOTS or SHARDS: frame {frame}" }
    fix:
      - advice:
          - text: Review the plan that assigns the missing slots to the master that holds their keys.
            rcdoctor: fix {node}
