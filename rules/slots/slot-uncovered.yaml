title: Slots have no owner
severity: critical
applies: ">=3.0"
key: [slots]
subjects: { owner: node, slots: slots }
confirm: 2s
sql: |
  SELECT g.slots AS slots, g.slot_count AS slot_count, g.owner AS owner, g.owner_reason AS owner_reason, g.keys AS keys
  FROM slot_gap AS g
  WHERE EXISTS (SELECT 1 FROM member AS m WHERE m.slot_count > 0)
message: "{slot_count:plural(slot)} without an owner: {slots:slots}"
impact: "keys of these slots can be neither read nor written; unless cluster-require-full-coverage is no, the whole cluster answers CLUSTERDOWN"
explain: |
  A cluster divides all keys into 16384 slots, and each slot must belong to one master. No node lists these
  slots, so no node may serve them. By default one missing slot is enough to stop the whole cluster, because
  cluster-require-full-coverage is yes.
  Slots lose their owner when a reshard or CLUSTER DELSLOTS is interrupted, or when a master with its slots is forgotten.
  The keys are not necessarily gone: a master keeps the keys of a slot that it no longer claims. So the slot must go back to the
  node that holds its keys. Giving it to any other node hides them.
  By hand: CLUSTER INFO says cluster_slots_assigned below 16384 on every node, and CLUSTER COUNTKEYSINSLOT on each
  master tells which of them holds keys of the slot.
explains:
  - traffic/slots-uncovered
  - slots/partial-coverage-served
  - slots/keys-in-unowned-slot
  - clients/clusterdown-errors
  - operations/manual-slot-edit-in-history
evidence:
  - { source: "CLUSTER NODES of all nodes", text: "slots {slots}: in nobody's list" }
  - { source: "best evidence for an owner ({owner_reason})", text: "{owner}" }
falsepositives:
  - "No node owns any slot: the cluster has not been formed yet."
  - "An owner that is down still owns its slots: that is shard-down or node-down."
  - "A reshard is running: a slot changes hands within one round of gossip."
references:
  - "redis/redis#4375"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "give the slots back to the node that the evidence names"
    risk: disruptive
    procedure: add-uncovered-slots
  - advice: |
      If no owner is named, first look for the keys on every master; a number above 0 identifies the owner:
        redis-cli -u redis://MASTER CLUSTER COUNTKEYSINSLOT SLOT
      Also look at stopped masters: if one of their nodes.conf files lists these slots, start that node.
      If nobody has the keys, give the slots to the master with the fewest slots, one command for each slot:
        redis-cli -u redis://MASTER CLUSTER ADDSLOTS SLOT
tests:
  - name: one slot was taken from its owner
    given:
      slot_gap: [{ slots: "42", slot_count: 1, owner: "h:9001", owner_reason: neighbours, keys: 3 }]
      member: [{ node: "h:9001", slot_count: 5460 }]
    expect: [{ slots: "42", slot_count: 1, owner: "h:9001", owner_reason: neighbours, keys: 3 }]
  - name: two gaps, one without a trace of an owner
    given:
      slot_gap:
        - { slots: "42", slot_count: 1, owner: "h:9001", owner_reason: keys }
        - { slots: "100-199", slot_count: 100 }
      member: [{ node: "h:9001", slot_count: 16283 }]
    expect: [{ slots: "42" }, { slots: "100-199", owner: null }]
  - name: the cluster has not been formed
    given:
      slot_gap: [{ slots: "0-16383", slot_count: 16384 }]
      member: [{ node: "h:9001", slot_count: 0 }]
    expect: []
  - name: all slots have an owner
    given:
      member: [{ node: "h:9001", slot_count: 16384 }]
    expect: []
