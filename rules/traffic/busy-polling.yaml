title: A client polls for work in a tight loop
severity: warning
key: [client, node, command]
subjects: { node: node, client: about }
parameters:
  rate: { default: 500, unit: requests/s, meaning: minimum polling rate }
sql: |
  WITH timed AS (
    SELECT client, node, command, calls, misses, first_frame,
      MAX(ROUND((JULIANDAY(last_at) - JULIANDAY(first_at)) * 86400, 2), 1) AS seconds
    FROM traffic_command
  )
  SELECT c.client AS client, c.node AS node, c.command AS command, c.calls AS calls,
    c.misses * 100 / c.calls AS percent, c.first_frame AS first_frame,
    CAST(c.calls / c.seconds AS INTEGER) AS per_second
  FROM timed AS c
  -- Clients poll for a lock with SET NX, which returns nil while the lock is taken.
  WHERE c.command IN ('LPOP', 'RPOP', 'LMPOP', 'LMOVE', 'RPOPLPUSH', 'SPOP', 'ZPOPMIN', 'ZPOPMAX', 'ZMPOP', 'XREAD',
    'XREADGROUP', 'SET')
    AND c.misses * 10 >= c.calls * 9 AND c.calls >= :rate * c.seconds
message: >-
  {client} polls {node:node} with {command} {per_second:number} times per second, and {percent}% of the replies are
  empty
impact: "The node spends CPU time on empty replies instead of serving other clients."
explain: |
  A worker that polls for jobs in a loop, or a client that polls for a lock, keeps the node busy while there is nothing
  to do. Blocking commands cost nothing while they wait.
breaks: [balance]
explains: [slots/data-unbalanced]
evidence:
  - source: "{client} to {node:node}"
    text: "{command}: {calls:plural(call)}, {percent}% empty replies, first in frame {first_frame}"
falsepositives:
  - "Cache misses, since GET is not counted."
references:
  - "https://redis.io/docs/latest/commands/blpop/"
fix:
  - advice:
      - text: Make the application on {client} pause between attempts to take the lock.
        if: command = SET
      - text: Make the application on {client} pause after an empty reply.
        if: command = SPOP
      - text: Make the application on {client} call {command} with the BLOCK option.
        if: command = XREAD XREADGROUP
      - text: Make the application on {client} use the blocking command B{command}.
        if: not command = SET SPOP XREAD XREADGROUP
