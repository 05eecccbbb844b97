title: A node is missing keys that existed on another node
severity: warning
data_loss: true
key: [node]
subjects: { node: shard, client: about }
optional: [traffic_event, bus_node]
sql: |
  WITH missed AS (
    SELECT h.node AS node, h.client AS client, SUM(h.count) AS count, MIN(h.first_frame) AS first_frame,
      h.stream AS stream
    FROM traffic_pattern AS h WHERE h.access_pattern = 'misses_elsewhere' GROUP BY h.node HAVING SUM(h.count) >= 10
  ),
  explained AS (
    SELECT m.*, CASE
      WHEN EXISTS (SELECT 1 FROM traffic_action AS a
          WHERE a.node = m.node AND a.name = 'node' AND a.refusal IS NULL AND a.frame < m.first_frame)
        AND NOT EXISTS (SELECT 1 FROM traffic_command AS c WHERE c.command IN ('MIGRATE', 'RESTORE-ASKING')) THEN 'slot'
      WHEN EXISTS (SELECT 1 FROM traffic_event AS e
        WHERE e.node = m.node AND e.kind = 'promoted' AND e.frame < m.first_frame) THEN 'failover'
      WHEN m.node IN (SELECT b.node FROM bus_node AS b WHERE b.role = 'replica') THEN 'replica'
      -- If a client misses existing keys on several masters, it probably spreads its requests over independent masters
      -- that do not share data.
      WHEN (SELECT COUNT(*) FROM missed AS o WHERE o.client = m.client
          AND o.node IN (SELECT c.node FROM traffic_command AS c WHERE c.writes = 1 AND c.errors < c.replies)) > 1
        AND m.node NOT IN (SELECT f.node FROM traffic_pattern AS f WHERE f.access_pattern = 'refills'
          AND f.count * 2 > m.count)
        THEN 'independent' END AS why
    FROM missed AS m
  )
  SELECT x.*, NULLIF(x.why, 'replica') AS "case" FROM explained AS x WHERE x.why IS NOT NULL
message: "{client} did not find keys on {node:node} that existed on another node ({count:plural(read)}): {why}"
impact: "Acknowledged writes appear to be lost, and the application gets no error."
words:
  why:
    slot: "the slot was reassigned with CLUSTER SETSLOT NODE, and the capture shows no migration of its keys"
    failover: "a replica was promoted, probably before it had received the writes"
    replica: "the client reads from a replica that has probably not received the writes yet"
    independent: "requests for the same key appear to be spread across independent masters"
explain: |
  A key was written or read on one node, the capture shows no deletion or expiration, and a later read on this node
  found nothing. The role of the node and the events before that read indicate the cause.
symptom_of: [redundancy]
explains: [traffic/failover]
evidence:
  - { source: "{client} to {node:node}", text: "empty reply: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "The keys were evicted, had a TTL from before the capture, or were deleted by a client outside the capture."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Make the application read from the master after a write, or call WAIT before it reads from a replica.
cases:
  slot:
    fix:
      - advice:
          - text: >-
              Restore the keys from a backup, because a node deletes its keys in a slot when it loses that slot. In
              future, migrate all keys of a slot before you reassign the slot.
  failover:
    fix:
      - advice:
          - text: Write the lost keys again. Use WAIT for writes that must survive a failover.
  independent:
    fix:
      - advice:
          - text: Do not load-balance across independent masters, and make all clients shard keys in the same way.
