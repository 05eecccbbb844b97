title: Two nodes redirect clients to each other in a loop
severity: critical
basis: observation
client_effect: wrong_address
key: [slot]
subjects: { slots: slots, node: node, other: node }
sql: |
  SELECT a.slot AS slot, CAST(a.slot AS TEXT) AS slots, a.node AS node, b.node AS other, a.client AS client,
    a.count + b.count AS count, MIN(a.first_frame, b.first_frame) AS first_frame, a.kind AS why
  FROM redirect AS a
  JOIN redirect AS b ON b.client = a.client AND b.slot = a.slot AND b.kind = 'moved'
    AND b.node = a.target AND b.target = a.node
  WHERE a.count >= 2 AND b.count >= 2
    -- A client that omits ASKING causes a loop of ASK and MOVED by itself. The rule ask-ignored reports that case.
    AND (a.kind = 'moved' AND a.node < b.node OR a.kind = 'ask' AND EXISTS (
      SELECT 1 FROM traffic_command AS c WHERE c.client = a.client AND c.node = a.target AND c.command = 'ASKING'
    -- A healthy target also returns MOVED if a client tries it first, but then serves the request that follows ASKING.
    ) AND (SELECT SUM(s.reads + s.writes) FROM traffic_slot AS s WHERE s.node = b.node AND s.slot = b.slot)
      < a.count / 2.0 + (SELECT SUM(r.count) FROM redirect AS r WHERE r.node = b.node AND r.slot = b.slot))
    -- The redirects of both nodes must overlap in time, to rule out a slot that was migrated and later migrated back.
    AND a.first_frame < b.last_frame AND b.first_frame < a.last_frame
message: >-
  {node:node} and {other:node} redirect client {client} back and forth for slot {slot} ({count:plural(redirect)}): {why}
impact: "The keys in the slot are unavailable. Clients follow the redirects until they reach their retry limit."
words:
  why:
    ask: "the first node is migrating the slot, but the second node is not importing it"
    moved: "each node lists the other as the owner of the slot"
explain: |
  Each node lists the other as the owner of the slot. This happens when CLUSTER SETSLOT NODE was sent to one of them
  only, or when slots were edited manually. The conflict does not resolve itself, because each node advertises only its
  own slots on the cluster bus, and here neither node claims the slot.
breaks: [routing]
explains: [traffic/ask-stuck, clients/slot-map-storm]
evidence:
  - { source: "{client}",
      text: "redirected from {node} to {other} and back for slot {slot}: first in frame {first_frame}" }
falsepositives:
  - "A slot was migrated and then migrated back, so the redirects occur at different times."
  - "A single round of redirects while slot ownership changes."
references: ["https://redis.io/docs/latest/commands/cluster-setslot/"]
fix:
  - advice:
      - text: Do not reassign the slot by hand, because both nodes may hold some of its keys. Preview the repair, which
          gives the slot and its keys to one node.
        rcdoctor: fix {node}
