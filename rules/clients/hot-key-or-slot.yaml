title: One key or slot receives a large share of the load
severity: warning
basis: observation
applies: ">=8.0"
confirm: 2s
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
  SELECT s.node AS node, s.slot AS slot, CAST(s.slot_us * 100 / t.us AS INTEGER) AS percent, s.keys AS keys,
    CAST(s.slot_us * 100 / t.us AS INTEGER) AS share_percent
  FROM top AS s
  JOIN total AS t ON t.node = s.node
  JOIN node AS n ON n.node = s.node AND n.role = 'master'
  -- A large share is harmless if the node has few slots, or runs commands for less than a tenth of each second.
  WHERE s.slot_us * 100 > t.us * :percent AND n.slots_owned >= 10 AND t.us > 100000
message: "Slot {slot} ({keys:plural(key)}) accounts for {percent}% of the command time on {node:node}"
impact: >-
  The hot slot limits the throughput of its node. Adding nodes or rebalancing does not help, because a slot can't be
  split.
words:
  what: { key: One key, tag: "One hash tag (slot {slot})" }
  measure:
    requests: "the captured key requests ({requests:plural(request)})"
    bytes: "the bytes of all key requests ({per_second:bytes} per second in {requests:plural(request)})"
explain: |
  Keys with the same hash tag, or a single popular key, are served by one thread of one node, while the other nodes are
  idle. CLUSTER SLOT-STATS (Valkey 8.0, Redis 8.2) counts the CPU time for each slot. rcdoctor keys --hot finds the
  key responsible. Never run MONITOR on a busy node. Scripts without #!lua are not attributed to a slot. rcdoctor keys
  shows how much CPU time is unattributed.
symptom_of: [balance]
breaks: [balance]
may_cause: [clients/cpu-saturated]
evidence:
  - source: "{node:node} CLUSTER SLOT-STATS ORDERBY CPU-USEC"
    text: "slot {slot}: {percent}% of the command time during the scan, {keys} keys"
falsepositives:
  - "A mostly idle node whose few commands use one slot."
  - "A node with a handful of slots."
  - "A short capture with few requests."
  - "An application with few keys, such as one queue or one rate limiter."
references:
  - "https://valkey.io/commands/cluster-slot-stats/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Find the hot keys.
        rcdoctor: keys {node} --hot
      - text: See which keys are in the slot.
        run: CLUSTER GETKEYSINSLOT {slot} 20
      - text: >-
          Cache a hot key in the clients, read it from replicas, or split it. If many keys share a hash tag, use more
          specific tags.
cases:
  capture:
    basis: observation
    subjects: { slots: slots, node: about }
    parameters:
      requests: { default: 1000, unit: requests, meaning: minimum number of requests in the capture }
      percent: { default: 25, unit: "%", meaning: share of the load at which a slot is considered hot }
      rate: { default: 1000, unit: requests/s, meaning: "minimum request rate of a hot slot" }
      bandwidth: { default: 1048576, unit: B/s, meaning: minimum traffic of a slot that is hot by its bytes }
      slots: { default: 20, unit: slots, meaning: "minimum number of slots in use" }
    sql: |
      WITH whole AS MATERIALIZED (
        SELECT SUM(reads + writes) AS requests, SUM(bytes) AS bytes, COUNT(DISTINCT slot) AS slots,
          (SELECT MAX(c.last_s) FROM traffic_command AS c) AS seconds
        FROM traffic_slot
      ),
      hot AS (
        SELECT s.*, s.reads + s.writes AS requests, s.bytes / w.seconds AS per_second,
          w.requests >= :requests AND (s.reads + s.writes) * 100 >= w.requests * :percent
            AND s.reads + s.writes >= :rate * w.seconds AS by_requests,
          (s.reads + s.writes) * 100 / w.requests AS request_percent, s.bytes * 100 / w.bytes AS byte_percent
        FROM whole AS w CROSS JOIN traffic_slot AS s
        WHERE w.slots >= :slots AND (by_requests
          -- A key with only a few requests is large rather than hot.
          OR s.reads + s.writes >= 20 AND s.bytes * 100 >= w.bytes * :percent
            AND s.bytes >= :bandwidth * MAX(w.seconds, 1))
      )
      SELECT h.node AS node, h.slot AS slot, CAST(h.slot AS TEXT) AS slots, h.requests AS requests, h.bytes AS bytes,
        CAST(h.per_second AS INTEGER) AS per_second, IIF(h.by_requests, h.request_percent, h.byte_percent) AS percent,
        IIF(h.by_requests, 'requests', 'bytes') AS measure,
        -- Without a hash tag, hardly any two busy keys share one of the 16384 slots.
        IIF(h.tagged * 2 > h.requests, 'tag', 'key') AS what,
        (SELECT c.client FROM traffic_command AS c WHERE c.node = h.node GROUP BY c.client
          ORDER BY SUM(c.request_bytes + c.reply_bytes) DESC LIMIT 1) AS client,
        IIF(h.by_requests, h.request_percent, h.byte_percent) AS share_percent
      FROM hot AS h
    message: "{what} on {node:node} accounts for {percent}% of {measure}"
    impact: The key can limit the throughput of its node. More nodes do not help, because one key can't be split among
      them.
    evidence:
      - { source: "{node:node}", text: "slot {slot}: {requests:plural(request)}" }
      - { source: "{client}", text: "the client that exchanged the most bytes with this node" }
    fix:
      - advice:
          - text: Add --include-user-data to see the name of the key, and then --key NAME to list its requests.
          - text: >-
              Cache a hot key in the clients, read it from replicas, or split it. If many keys share a hash tag, use
              more specific tags.
