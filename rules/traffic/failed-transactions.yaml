title: Many of a client's transactions are aborted
severity: warning
basis: observation
key: [client, node]
subjects: { node: about, client: about }
parameters:
  minimum: { default: 5, unit: "transactions", meaning: "minimum number of aborted transactions" }
sql: |
  SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, c.calls AS calls,
    SUM(e.count) * 100 / c.calls AS percent, MIN(e.first_frame) AS first_frame,
    COALESCE(SUM(CASE WHEN e.code = '(null)' THEN e.count END), 0) AS conflicts,
    -- Clients that use WATCH expect conflicts and retry.
    IIF(MIN(e.code = '(null)'), 'notice', NULL) AS severity
  FROM traffic_error AS e
  JOIN traffic_command AS c ON c.client = e.client AND c.node = e.node AND c.command = 'EXEC'
  WHERE e.command = 'EXEC' AND e.code IN ('(null)', 'EXECABORT')
  GROUP BY e.client, e.node
  HAVING SUM(e.count) >= :minimum AND SUM(e.count) * 4 >= c.calls
message: "{percent}% of the transactions from {client} on {node:node} were aborted ({count} of {calls})"
impact: Aborted transactions are lost unless the client retries them.
explain: |
  EXEC returns null when a watched key has been modified, and -EXECABORT when a command was refused while it was queued.
  Frequent null replies mean that several clients contend for the same key. EXECABORT indicates a bug in the client, or
  a node that refuses writes.
evidence:
  - source: "{client} to {node:node}"
    text: "EXEC aborted: {count} of {calls} (WATCH conflicts: {conflicts}), first in frame {first_frame}"
falsepositives:
  - "Occasional conflicts, which are normal with WATCH."
references:
  - "https://redis.io/docs/latest/develop/interact/transactions/"
fix:
  - advice:
      - text: For keys that many clients change, use a script or a single command instead of WATCH.
        if: conflicts
      - text: >-
          Open the capture in Wireshark and read the errors before frame {first_frame}. Fix the command that was refused
          inside the transaction.
        if: not conflicts
