title: A master holds a disproportionate share of the keys
severity: notice
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT s.master AS node, n.keys AS keys, t.keys AS total, n.keys * 100 / t.keys AS percent,
    s.slot_count * 100 / 16384 AS slot_percent
  FROM shard AS s
  JOIN node AS n ON n.node = s.master
  JOIN (SELECT SUM(o.keys) AS keys, COUNT(o.keys) AS owners FROM node AS o JOIN shard AS p ON p.master = o.node) AS t
  -- A small or partly known dataset can look uneven by chance.
  -- Every master must therefore report its key count, and the total must be at least 1000.
  WHERE t.owners = (SELECT COUNT(*) FROM shard) AND t.keys >= 1000
    -- Report a master whose share of the keys is at least twice its share of the slots. The master must also hold more
    -- keys than the average master.
    AND n.keys * 16384 >= t.keys * s.slot_count * 2 AND n.keys * t.owners > t.keys
message: "{node:node} holds {percent}% of all keys, but owns only {slot_percent}% of the slots"
impact: "This master will run out of memory first. Resharding does not help if the keys are in the same slot."
explain: |
  Keys with the same hash tag, the part in braces, map to the same slot. If most keys share one tag, most of the data is
  stored on one master. A slot can be migrated, but it can't be split.
  To check manually: run DBSIZE on each master, and use CLUSTER COUNTKEYSINSLOT to find the largest slot.
breaks: [memory]
evidence:
  - { source: "{node:node} DBSIZE", text: "{keys} of {total} keys" }
falsepositives:
  - "Fewer than a thousand keys."
  - "The slots themselves are unevenly distributed. See slots-unbalanced."
references: ["redis/redis#2566"]
fix:
  - advice:
      - text: Find the hash tags with the most keys, and replace them with more specific tags, such as one per user.
        rcdoctor: keys {node}
