title: A master no longer claims slots that the other nodes assign to it
severity: critical
basis: observation
fix_kind: repair
client_effect: slots_down
key: [node, slots]
subjects: { node: node, slots: slots }
confirm: 2s
sql: |
  SELECT d.node AS node, d.slots AS slots, d.slot_count AS slot_count, d.observers AS observers, d.keys AS keys,
    -- Extract the first and last slot of the first range, for example 5 and 9 from "5-9,20-30".
    CAST(d.slots AS INTEGER) AS first_slot,
    MAX(CAST(d.slots AS INTEGER), -CAST(LTRIM(d.slots, '0123456789') AS INTEGER)) AS last_slot
  FROM slot_disowned AS d
message: "{node:node} no longer claims {slot_count:plural(slot)} ({slots:slots}), but
  {observers:plural(other node still lists|other nodes still list)} it as the
  owner"
impact: "Requests for keys in an unclaimed slot fail with CLUSTERDOWN or a redirect loop."
explain: |
  CLUSTER DELSLOTS was run only on the owner, or a repair was interrupted. The owner dropped the slots in its own view;
  the other nodes were not notified, because a node announces only the slots that it owns. This does not resolve by
  itself. redis-cli --cluster check shows only that nodes do not agree, and --cluster fix would assign the slots to a
  random node.
  To check manually: the slots are missing from the "myself" line of this node and present in its line on all other
  nodes.
breaks: [agreement, slot_owners]
explains: [slots/keys-in-unowned-slot]
evidence:
  - { source: "CLUSTER NODES of {observers:plural(other node)}", text: "{slots} belong to {node}" }
  - { source: "{node:node} CLUSTER NODES, own line", text: "without {slots}; it holds {keys} keys in these slots" }
falsepositives:
  - "A reshard or failover is running: another node claims the slots."
  - "No node lists an owner for the slots. See slot-uncovered."
references: ["redis/redis#2055", "redis/redis#9463"]
fix:
  - title: "assign the slots to their previous owner again"
    risk: safe
    procedure: reclaim-slots
  - advice:
      - text: Make the node claim the slot again.
        if: slot_count = 1
        run: CLUSTER ADDSLOTS {first_slot}
      - text: Make the node claim its slots again, one range at a time. Before Redis 7.0, add the slots individually.
        if: not slot_count = 1
        run: CLUSTER ADDSLOTSRANGE {first_slot} {last_slot}
      - text: The problem may return at the shard's next failover, so scan again then.
