title: Keys could not be moved, because they already exist on the target
severity: warning
applies: ">=6.2"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, e.count AS count, MIN(o.slot) AS slot, MIN(o.peer) AS peer
  FROM error_stat AS e
  JOIN open_slot AS o ON o.node = e.node AND o.direction = 'importing'
  WHERE e.error = 'BUSYKEY' AND e.count > 0
  GROUP BY e.node
message: "{node:node} has refused {count:plural(key)} with BUSYKEY, and slot {slot} is still open"
impact: "the reshard stops at these keys; two copies of them exist"
explain: |
  MIGRATE does not overwrite a key that the target already has: both sides hold one of that name, usually because an earlier move was
  interrupted after the copy and before the deletion. Equal copies may be overwritten; different ones need a decision.
  By hand: compare DUMP of the key on both nodes.
explains:
  - slots/slot-migration-interrupted
evidence:
  - { source: "{node:node} INFO errorstats", text: "errorstat_BUSYKEY {count}" }
falsepositives:
  - "No slot is open: then the errors are old."
references:
  - "redis/redis#6999"
  - "redis/redis#1765"
  - "valkey-io/valkey#867"
fix:
  - advice: |
      Compare the copies on {peer} and {node} (DUMP KEY). If they are equal, move with REPLACE; otherwise keep the one that clients wrote last.
tests:
  - name: the move is stalled
    given:
      error_stat: [{ node: "h:9002", error: BUSYKEY, count: 3 }]
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer: "h:9001" }]
    expect: [{ node: "h:9002", count: 3, slot: 42, peer: "h:9001" }]
  - name: an old story
    given:
      error_stat: [{ node: "h:9002", error: BUSYKEY, count: 3 }]
    expect: []
  - name: other errors
    given:
      error_stat: [{ node: "h:9002", error: MOVED, count: 3 }]
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer: "h:9001" }]
    expect: []
