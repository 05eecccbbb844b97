title: A measurement shows that a queue is not consumed in time
severity: warning
basis: observation
key: [node, case]
subjects: [node]
tables:
  fault:
    columns: [name]
    rows: [[unread], [unknown], [grows], [group_unread], [unacknowledged], [consumer_idle]]
sql: |
  SELECT q.*, f.name AS "case", 'result' AS measurement, 1 AS has_keys, q.growth AS amount,
    COALESCE(' `' || q.keys || '`', '') AS which_keys, COALESCE(' `' || q.group_name || '`', '') AS which_group,
    IIF(q.unaccounted IS NULL, 'uncounted', 'unattributed') AS pops,
    IIF(CASE f.name
      WHEN 'unknown' THEN 0
      WHEN 'grows' THEN q.consumed = 1 AND q.growth >= 10 AND q.length >= 100
      -- Consumers that do send XACK may send it in batches, so allow them five minutes.
      WHEN 'unacknowledged' THEN q.unacknowledged_seconds >= IIF(q.never_acknowledged, 10, 300)
      -- An idle consumer may be busy with a long job, so allow it five minutes. A disconnected consumer has probably
      -- exited, unless the server closes idle connections.
      WHEN 'consumer_idle' THEN q.held_seconds >= IIF(q.disconnected AND c.value = '0', 10, 300)
      ELSE q.growth > 0 END, NULL, 'notice') AS severity
  FROM queue AS q
  JOIN fault AS f ON CASE f.name
    WHEN 'unread' THEN q.kind = 'list' AND q.consumed = 0
    WHEN 'unknown' THEN q.kind = 'list' AND q.consumed IS NULL
    WHEN 'grows' THEN q.kind = 'list' AND q.consumed = 1 AND q.growth > 0
    WHEN 'group_unread' THEN q.kind = 'stream' AND q.consumed = 0
    WHEN 'unacknowledged' THEN q.unacknowledged_seconds IS NOT NULL
    ELSE q.held > 0 END
  LEFT JOIN config AS c ON c.node = q.node AND c.name = 'timeout' AND c.origin = 'live'
  ORDER BY q.growth DESC, q.pending DESC, q.length DESC
message: "A {kind}{which_keys} on {node:node} has {length:number} entries"
impact: Jobs or messages wait, and the queue takes more and more memory.
words:
  pops:
    uncounted: INFO commandstats was reset or is unreadable
    unattributed: "these calls may have consumed entries: {unaccounted}"
explain: |
  rcdoctor why reads the longest lists and streams before and after a measurement of some seconds. Servers do not count
  pops per list, so activity on other lists can leave open whether a list is consumed.
evidence: [{ source: "{node:node}, database {database}", text: "a {kind} of {length:number} entries" }]
falsepositives: ["A list that is a log rather than a queue.", "A job that takes longer than the measurement."]
references: ["https://redis.io/docs/latest/develop/data-types/streams/"]
fix:
  - advice:
      - text: Start a worker for the queue, or check that workers and producers use the same queue name and database. If
          a job takes longer than {seconds} s, measure for longer with --for.
        if: case = unread unknown
      - text: Add workers, or check whether they have become slower.
        if: case = grows
      - text: Start the group's consumers, or remove the group if it is no longer needed. If the consumers read less
          often than every {seconds} s, measure for longer with --for.
        if: case = group_unread
      - text: Look for errors in the logs of the consumers. Each consumer must send XACK after each entry, or read with
          NOACK if losing entries is acceptable.
        if: case = unacknowledged
      - text: Unless the consumer is busy with a long job, restart it, and make the consumers run XAUTOCLAIM regularly.
        if: case = consumer_idle
      - text: Measure again to see the names of the keys and clients.
        if: [has_keys, not keys]
        rcdoctor: why stuck-jobs {node} --include-user-data
cases:
  unread:
    message: >-
      A list{which_keys} in database {database} on {node:node} is not being consumed. In {seconds} s, no entry was
      taken and {growth:number} were added; it has {length:number}
  unknown:
    message: >-
      A list{which_keys} of {length:number} entries on {node:node} grew by {growth:number} in {seconds} s. Whether it
      is consumed is not known, because {pops}
  grows:
    message: >-
      A list{which_keys} in database {database} on {node:node} is filled faster than it is consumed. It grew by
      {growth:number} to {length:number} entries in {seconds} s
  group_unread:
    message: >-
      A consumer group{which_group} is not reading its stream{which_keys} in database {database} on {node:node}. In
      {seconds} s, {growth:plural(new entry|new entries)} arrived and none were delivered
  unacknowledged:
    message: >-
      A consumer group{which_group} reads its stream{which_keys} in database {database} on {node:node}, but does not
      acknowledge the entries. {pending:number} entries are pending, the oldest for at least
      {unacknowledged_seconds:duration}
  consumer_idle:
    message: >-
      A consumer in a group{which_group} is not reading its stream{which_keys} in database {database} on {node:node}.
      The consumer has held {held:plural(entry|entries)} for up to {held_seconds:duration}
