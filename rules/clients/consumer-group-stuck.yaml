title: A consumer group is not processing its stream correctly
severity: warning
basis: observation
data_loss: true
key: [node, slot, kind]
subjects: [node]
topics: [stream]
parameters:
  seconds: { default: 900, unit: s, meaning: how long an entry may stay pending or a group may stay idle }
optional: [clock]
sql: |
  WITH judged AS (
    SELECT g.*, CASE
      WHEN g.deliveries >= 20 THEN 'poison'
      WHEN g.missed > 0 THEN 'trimmed'
      -- The lag is unknown before 7.0, and for a group that has not read since it was created at a later position.
      WHEN COALESCE(g.lag, g.has_unread * g.length) >= 1000 AND (g.consumers = 0 OR g.idle_seconds >= :seconds)
        THEN 'unread'
      -- If an active group reads the oldest entries of a capped stream, others are probably trimmed unread.
      WHEN g.lag * 10 >= g.length * 9 AND g.length >= 50 AND g.trimmed IS NOT 0
        AND (g.idle_seconds < 5 OR g.before_start = 1)
        AND EXISTS (SELECT 1 FROM command_stat AS c WHERE c.node = g.node AND c.command = 'xack')
        AND NOT EXISTS (SELECT 1 FROM command_stat AS c
          WHERE c.node = g.node AND c.command IN ('xdel', 'xdelex', 'xackdel', 'xtrim')) THEN 'full'
      -- Ignore a last-delivered-id that is more than a year in the future, because the ID is then not a timestamp.
      WHEN g.position_seconds - (SELECT c.unix_seconds FROM clock AS c WHERE c.node = g.node)
        BETWEEN :seconds AND 31536000 AND g.pending = 0 AND g.length > 0 THEN 'ahead'
      WHEN g.pending_seconds >= :seconds THEN 'abandoned'
      WHEN g.consumers >= 10000 THEN 'leak' END AS kind
    FROM consumer_group AS g
  )
  SELECT g.node AS node, g.slot AS slot, g.pending AS pending, g.lag AS lag, g.consumers AS consumers,
    g.pending_seconds AS pending_seconds, g.deliveries AS deliveries, g.kind AS kind, g.kind AS why,
    NULLIF(g.missed, 0) AS missed
  FROM judged AS g
  WHERE g.kind IS NOT NULL
message: "On {node:node}, a consumer group of a stream in slot {slot} {why}"
impact: "Entries remain unprocessed or memory usage grows, but clients get no error."
words:
  why:
    poison: has delivered or claimed an entry at least 20 times without an acknowledgment
    unread: has unread entries but no active consumer
    trimmed: "has lost {missed:plural(entry|entries)} because the stream is trimmed faster than it is read"
    full: is so far behind that new entries can push unread entries out of the capped stream
    ahead: skips new entries because its last-delivered ID is in the future
    abandoned: has old pending entries that no consumer acknowledges or claims
    leak: accumulates consumers that are never deleted
explain: |
  A server only records what a group has read and acknowledged. Retries, dead letters and the cleanup after a dead
  consumer are left to the application. A scan examines up to ten streams among the first 20,000 keys of a master. Each
  entry stays pending until its consumer sends XACK. An application that omits XACK works but leaks memory. On most
  versions, the loss of unread entries to trimming is no longer visible once the group reads again.
may_cause: [memory/one-key-takes-most]
evidence:
  - { source: "{node:node} XINFO GROUPS", text: "{consumers:plural(consumer)}, {pending:number} pending" }
  - { source: "{node:node} XINFO GROUPS", text: "lag {lag:number}" }
  - source: "{node:node} XPENDING"
    text: "idle for up to {pending_seconds:duration}, delivered up to {deliveries:plural(time)}"
falsepositives:
  - "Long-running jobs that renew their claim with XCLAIM, or a group that is read in nightly batches."
  - "Consumers that read with NOACK, or find nothing to read."
references:
  - "https://redis.io/docs/latest/develop/data-types/streams/"
  - "https://redis.io/docs/latest/commands/xreadgroup/"
fix:
  - advice:
      - text: Find the stream, replace STREAM_KEY with its name, and inspect its consumer groups.
        run: SCAN 0 COUNT 20000 TYPE stream
      - run: XINFO GROUPS {STREAM_KEY}
      - text: Make the consumers move repeatedly delivered entries to a dead-letter stream and acknowledge them.
        if: kind = poison
      - text: Start the group's consumers, or remove the group if it is no longer used.
        if: kind = unread
      - text: Raise MAXLEN in the producers, or add consumers.
        if: kind = trimmed full
      - text: >-
          Check the servers' clocks. If the group's last-delivered-id is higher than the stream's last-generated-id,
          rewind the group. Set GROUP_NAME to the name of the group, and LAST_ID to the ID of the last processed entry.
        if: kind = ahead
        run: XINFO STREAM {STREAM_KEY}
      - run: XGROUP SETID {STREAM_KEY} {GROUP_NAME} {LAST_ID}
      - text: Make the consumers send XACK for each processed entry, and call XAUTOCLAIM regularly.
        if: kind = abandoned
      - text: Make the application use stable consumer names, and remove old consumers that have no pending entries.
        if: kind = leak
cases:
  never_acknowledged:
    basis: inference
    rests_on: the command statistics
    key: [node]
    optional: [consumer_group]
    sql: |
      SELECT r.node AS node, r.calls AS reads
      FROM command_stat AS r
      JOIN node AS n ON n.node = r.node AND n.role = 'master'
      JOIN command_stat AS w ON w.node = r.node AND w.command = 'xadd' AND w.calls >= 100
      LEFT JOIN command_stat AS a ON a.node = r.node AND a.command IN ('xack', 'xackdel') AND a.calls > 0
      WHERE r.command = 'xreadgroup' AND r.calls >= 100 AND a.node IS NULL
        -- Consumers that read with NOACK need no XACK. Missing XACK calls are harmless if no entries are pending.
        AND (SELECT MAX(g.pending) FROM consumer_group AS g WHERE g.node = r.node AND n.keys <= 20000
          AND NOT EXISTS (SELECT 1 FROM keyspace AS k WHERE k.node = r.node AND k.database > 0)) IS NOT 0
    message: "Clients of {node:node} have called XREADGROUP {reads:plural(time)} but have never called XACK"
    impact: >-
      Unless the consumers read with NOACK, each delivered entry stays in the pending entries list, so memory usage
      grows.
    evidence:
      - { source: "{node:node} INFO commandstats", text: "xreadgroup: {reads:plural(call)}, xack: none" }
    fix:
      - advice:
          - text: >-
              Make the consumers send XACK after they process an entry, or read with NOACK if losing entries is
              acceptable.
          - text: Find the stream, replace STREAM_KEY with its name, and inspect its consumer groups.
            run: SCAN 0 COUNT 20000 TYPE stream
          - run: XINFO GROUPS {STREAM_KEY}
