title: One slot receives a large share of the load
severity: warning
applies: ">=8.0"
confirm: 2s
replaces: [traffic/hot-slot]
key: [node, slot]
subjects: [node]
parameters:
  percent: { default: 50, unit: "%", meaning: share of the load at which a slot is considered hot }
sql: |
  WITH top AS MATERIALIZED (
    SELECT s.node AS node, s.slot AS slot, MAX(r.per_second) AS slot_us, s.keys AS keys, TOTAL(r.per_second) AS slots_us
    FROM slot_stat AS s
    JOIN rate AS r ON r.node = s.node AND r.name = 'slot_cpu_' || s.slot
    GROUP BY s.node
  ),
  total AS MATERIALIZED (
    -- INFO commandstats counts the time of commands in transactions and scripts twice, so use
    -- eventloop_duration_cmd_sum as the total command time.
    SELECT t.node AS node, MAX(r.per_second, t.slots_us) AS us
    FROM top AS t
    JOIN rate AS r ON r.node = t.node AND r.name = 'eventloop_duration_cmd_sum'
  )
  SELECT s.node AS node, s.slot AS slot, CAST(s.slot_us * 100 / t.us AS INTEGER) AS percent, s.keys AS keys
  FROM top AS s
  JOIN total AS t ON t.node = s.node
  JOIN node AS n ON n.node = s.node AND n.role = 'master'
  -- A large share is harmless if the node has few slots, or runs commands for less than a tenth of each second.
  WHERE s.slot_us * 100 > t.us * :percent AND n.slots_owned >= 10 AND t.us > 100000
message: "Slot {slot} ({keys:plural(key)}) accounts for {percent}% of the command time on {node:node}"
impact: >-
  The hot slot limits the throughput of its node. Adding nodes or rebalancing does not help, because a slot can't be
  split.
explain: |
  Keys with the same hash tag, or a single popular key, are served by one thread of one node, while the other nodes are
  idle. CLUSTER SLOT-STATS (Valkey 8.0, Redis 8.2) counts the CPU time for each slot. To find the key responsible,
  capture some traffic (rcdoctor pcap --include-user-data) or use rcdoctor keys with an LFU policy. Never run MONITOR on
  a busy node. Scripts without #!lua are not attributed to a slot. rcdoctor keys shows how much CPU time is
  unattributed.
symptom_of: [balance]
breaks: [balance]
explains: [clients/cpu-saturated]
evidence:
  - source: "{node:node} CLUSTER SLOT-STATS ORDERBY CPU-USEC"
    text: "slot {slot}: {percent}% of the command time during the scan, {keys} keys"
falsepositives:
  - "A mostly idle node whose few commands use one slot."
  - "A node with a handful of slots."
  - "A short capture with few requests."
  - "Standalone servers, which do not use slots."
references:
  - "https://valkey.io/commands/cluster-slot-stats/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: See which keys are in the slot.
        run: CLUSTER GETKEYSINSLOT {slot} 20
      - text: >-
          Cache a hot key in the clients, read it from replicas, or split it. If many keys share a hash tag, use more
          specific tags.
cases:
  capture:
    subjects: { slots: slots, node: about }
    parameters:
      requests: { default: 1000, unit: requests, meaning: minimum number of requests in the capture }
      percent: { default: 25, unit: "%", meaning: share of the load at which a slot is considered hot }
      rate: { default: 1000, unit: requests/s, meaning: "minimum request rate of a hot slot" }
      slots: { default: 20, unit: slots, meaning: "minimum number of slots in use" }
    sql: |
      SELECT s.slot AS slot, CAST(s.slot AS TEXT) AS slots, MIN(s.node) AS node, SUM(s.reads + s.writes) AS requests,
        SUM(s.reads + s.writes) * 100 / t.total AS percent
      FROM traffic_slot AS s
      JOIN (SELECT SUM(reads + writes) AS total, COUNT(DISTINCT slot) AS slots FROM traffic_slot) AS t
      WHERE t.total >= :requests AND t.slots >= :slots
        -- Standalone servers have no slots, so report a hot slot only if the capture contains cluster traffic.
        AND (
          EXISTS (SELECT 1 FROM flow AS f WHERE f.kind = 'bus') OR EXISTS (SELECT 1 FROM redirect)
          OR EXISTS (SELECT 1 FROM traffic_command AS m WHERE m.command LIKE 'CLUSTER %' AND m.errors < m.replies)
        )
      GROUP BY s.slot
      HAVING SUM(s.reads + s.writes) * 100 >= t.total * :percent
        AND SUM(s.reads + s.writes) >= :rate * (SELECT MAX(c.last_s) FROM traffic_command AS c)
    message: "Slot {slot} on {node:node} receives {percent}% of the captured key requests ({requests:plural(request)})"
    evidence:
      - { source: "{node:node}", text: "{requests:plural(request)} for slot {slot}, {percent}% of the total" }
