title: Nodes disagree about slot ownership
severity: error
basis: observation
fix_kind: repair
key: [observer, owner, slots]
subjects: { observer: node, owner: node, slots: slots }
confirm: 2s
sql: |
  SELECT d.observer AS observer, d.owner AS owner, GROUP_CONCAT(d.slots, ',') AS slots,
    SUM(d.slot_count) AS slot_count, MIN(d.seen_owner) AS seen_owner, MAX(d.seen_epoch) AS seen_epoch,
    MAX(d.owner_epoch) AS owner_epoch, n.id AS owner_id,
    MIN(CAST(d.slots AS INTEGER)) AS first_slot
  FROM slot_disagreement AS d
  LEFT JOIN node AS n ON n.node = d.owner
  WHERE NOT EXISTS (SELECT 1 FROM unknown_member AS u WHERE u.observer = d.observer AND u.node = d.owner)
  GROUP BY d.observer, d.owner
message: "{owner:node} claims slots {slots:slots}, but {observer:node} does not list it as their owner"
impact: "Requests to {observer:node} for these slots are rejected or redirected to the wrong node, possibly in a loop."
explain: |
  The owner of a slot announces it with each ping, and all nodes accept the claim unless they have seen one with a
  higher config epoch. Here a node still lists another owner, or none, after more than one round of gossip. Usually the
  node has recorded an equal or higher epoch for the outdated owner, so it ignores the claim of the real owner.
  Increasing the real owner's config epoch resolves the conflict. redis-cli --cluster check shows only "Nodes don't
  agree about configuration".
  To check manually: compare CLUSTER SLOTS of the two nodes.
symptom: true
symptom_of: [agreement]
evidence:
  - { source: "{observer:node} CLUSTER NODES", text: "{slots} of {seen_owner}, epoch {seen_epoch}" }
  - { source: "{owner:node} CLUSTER NODES, own line", text: "{slots}, epoch {owner_epoch}" }
falsepositives:
  - "A failover or a reshard is running. The change propagates within a second or two."
  - "CLUSTER ADDSLOTS was just run. Such a claim can take half of cluster-node-timeout to reach all nodes."
  - "The node does not know the owner at all. See membership-asymmetric."
references: ["redis/redis#3776", "redis/redis#2969", "redis/redis#12336", "redis/redis#10729"]
fix:
  - title: "assign a new config epoch to the owner, and update the nodes that disagree"
    risk: disruptive
    procedure: settle-owners
  - advice:
      - text: Give the owner a new config epoch, so that all nodes accept its claim.
        on: owner
        run: CLUSTER BUMPEPOCH
      - text: If {observer} is a master and still lists the wrong owner after a few seconds, run this command for each
          affected slot.
        on: observer
        run: CLUSTER SETSLOT {first_slot} NODE {owner.id}
cases:
  reported:
    severity: warning
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'views-differ'
    message: "Some nodes disagree with {node:node} about slot ownership"
    impact: "Clients may be redirected to the wrong node."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Nodes normally agree within seconds after a slot changes owner. Check whether a node still disagrees.
            rcdoctor: scan {node}
