title: A master keeps aborting a full sync while it receives writes
severity: error
basis: inferred_cause
rests_on: the amount of writes during each sync
key: [replica, master]
subjects: { replica: from, master: to }
parameters:
  bytes: { default: 262144, unit: "B", meaning: "minimum bytes written during a sync to suspect a buffer overflow" }
sql: |
  WITH copy AS (
    SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master,
      r.frame AS frame, r.stream AS stream, r.transfer_finished AS finished, r.closed_by_master AS by_master,
      LEAD(r.offset) OVER (PARTITION BY r.replica, r.replica_port, r.master ORDER BY r.frame) - r.offset AS written
    FROM resync AS r
    WHERE r.answer = 'full'
  )
  SELECT c.replica AS replica, c.master AS master, COUNT(*) AS count, MIN(c.written) AS written, MAX(c.written) AS most,
    MIN(c.frame) AS first_frame, MAX(c.frame) AS last_frame, MIN(c.stream) AS stream,
    MAX(1024, 4 * MAX(c.written) / 1048576) AS wanted_mb,
    -- Less than 64 MB can only exceed a limit that is lower than the default.
    IIF(MIN(c.written) >= 67108864, 'large', 'small') AS amount
  FROM copy AS c
  -- MISCONF shows that the master can't save to disk. A failed save aborts a full sync regardless of the buffer limit.
  LEFT JOIN traffic_error AS e ON e.node = c.master AND e.code = 'MISCONF'
  WHERE c.by_master = 1 AND c.finished IS NOT 1 AND c.written >= :bytes
    AND e.node IS NULL
  GROUP BY c.replica, c.master
  HAVING COUNT(*) >= 2
message: "{master:node} aborted the full sync of {replica:node} {count:plural(time)}. The writes during each sync (at
  least {written:bytes}) {amount}"
words:
  amount:
    large: probably exceed the client-output-buffer-limit for replicas
    small: fit the default client-output-buffer-limit, so either the limit is lower or the sync fails for another reason
impact: The sync keeps restarting, so the replica is unusable and the master is under extra load.
explain: |
  Writes during a full sync accumulate in the master's output buffer for the replica. If the buffer exceeds
  client-output-buffer-limit replica (by default 256 MB, or 64 MB for a minute), the master closes the link, the replica
  reconnects, and the next sync fails in the same way.
breaks: [full_sync, sessions]
explains: [traffic/slow-reader]
evidence:
  - source: "{master:node} to {replica:node}"
    text: >-
      +FULLRESYNC, then closed by the master: {count:plural(time)}, frames {first_frame} to {last_frame};
      {written:bytes} to {most:bytes} written each time
falsepositives:
  - "A master that can't save aborts syncs, too."
  - "A replica that was restarted during its sync, and therefore closed the link itself."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Read the master's log to see why the sync was aborted.
        on: master
        server: log
      - text: Only if the log reports "overcoming of output buffer limits", raise the limit for replicas. The host needs
          that much free memory.
        on: master
        set: client-output-buffer-limit "replica {wanted_mb}mb 0 0"
