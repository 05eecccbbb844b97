title: A job queue can lose jobs because its server may evict any key
severity: warning
basis: inference
rests_on: commands that job queues typically use
data_loss: true
key: [node]
subjects: [node]
topics: [maxmemory-policy]
confirm: 2s
optional: [client]
sql: |
  SELECT m.node AS node, m.policy AS policy, UPPER(COALESCE(MIN(w.command), MIN(c.command))) AS command,
    IIF(MIN(w.command) IS NULL, 'notice', NULL) AS severity
  FROM memory AS m
  JOIN rate AS r ON r.node = m.node AND r.name = 'evicted_keys' AND r.difference > 0
  JOIN command_stat AS c ON c.node = m.node AND c.command IN ('blpop', 'brpop', 'brpoplpush', 'blmove', 'blmpop',
    'bzpopmin', 'bzpopmax', 'bzmpop', 'xreadgroup', 'lpop', 'rpop', 'rpoplpush', 'lmove', 'lmpop', 'zpopmin', 'zpopmax')
  -- The calls may be long past, and caches also pop from lists. A connected worker is better evidence of a queue.
  LEFT JOIN client AS w ON w.node = m.node AND w.command = c.command AND c.command NOT IN ('lpop', 'rpop')
  WHERE m.policy LIKE 'allkeys%' AND (c.calls >= 100 OR w.node IS NOT NULL)
  GROUP BY m.node
message: >-
  {node:node} is evicting keys under the policy {policy}, and may hold a job queue (clients have called {command})
impact: "If the node holds a queue, waiting jobs can be evicted. Such jobs never run, and no error is reported."
explain: |
  An allkeys policy suits a cache, whose data can be rebuilt. Jobs in lists, hashes and streams cannot be rebuilt. With
  noeviction a full server refuses new jobs with OOM, which the producer notices.
  To check manually: read evicted_keys in INFO stats, and look for commands such as BRPOP and RPOPLPUSH in INFO
  commandstats.
may_cause: [memory/evictions-running, clients/expire-or-evict-spikes]
evidence:
  - { node: node, info: evicted_keys }
  - { node: node, config: maxmemory-policy }
falsepositives:
  - "A cache that shares its server with a queue whose jobs may be lost."
  - "A cache whose clients use lists as locks."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: If the node also serves as a cache, move the queue to a separate server with the policy noeviction.
      - text: If the node holds no cached data, disable eviction instead. A full node then rejects writes, so raise
          maxmemory or drain the queue first.
        optional: true
        on: node.shard
        set: maxmemory-policy noeviction
