title: A master's slots are split into many ranges
severity: notice
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT s.master AS node, s.ranges AS ranges, s.slot_count AS slot_count
  FROM shard AS s
  -- The number of slot ranges matters because each range adds an entry to every CLUSTER SLOTS reply.
  WHERE s.ranges > 50
message: "The {slot_count:plural(slot)} of {node:node} are split into {ranges} separate ranges"
impact: "CLUSTER SLOTS and CLUSTER NODES replies are larger, so clients take longer to refresh their slot
  map."
explain: |
  Many small reshards leave slots scattered. Fragmentation does not affect the data, but client libraries read the
  entire slot map when they connect and after a MOVED redirection.
evidence:
  - { source: "CLUSTER NODES", text: "{ranges} ranges" }
falsepositives:
  - "Up to a few dozen ranges have no noticeable effect."
references: ["redis/redis#10478"]
fix:
  - advice:
      - text: Choose adjacent slots the next time you reshard. Fragmentation alone does not justify a reshard.
