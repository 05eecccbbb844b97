title: A job queue loses jobs because its server may evict any key
severity: error
data_loss: true
client_effect: keys_missing
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH need AS (SELECT y.*, MAX(y.used_bytes * 3 / 2, y.limit_bytes, 67108864) AS bytes FROM memory AS y),
  -- Compute the highest maxmemory that is safe to suggest. The servers on a host or in a container should together use
  -- at most 75% of the memory, even after all of them have grown.
  room AS (
    SELECT COALESCE(b.master, y.node) AS master, y.bytes AS bytes,
      MIN(y.host_bytes * 3 / 4 + y.bytes - SUM(y.bytes) OVER (PARTITION BY COALESCE(k.machine, l.machine, y.node)),
        COALESCE(p.cgroup_limit_bytes, k.memory_limit, y.host_bytes) * 3 / 4) AS most
    FROM need AS y LEFT JOIN member AS b ON b.node = y.node LEFT JOIN placement AS l ON l.node = y.node
    LEFT JOIN host_process AS p ON p.node = y.node LEFT JOIN pod AS k ON k.node = y.node
  ),
  raised AS (SELECT o.master AS node, MAX(o.bytes) AS bytes, MIN(o.most) AS most FROM room AS o GROUP BY o.master)
  SELECT m.node AS node, m.policy AS policy, a.evicted_keys AS evicted, m.limit_bytes AS limit_bytes,
    UPPER(MIN(c.command)) AS command, SUM(c.calls) AS calls,
    IIF(w.bytes BETWEEN m.limit_bytes + 1 AND w.most, w.bytes, NULL) AS new_maxmemory
  FROM memory AS m
  JOIN activity AS a ON a.node = m.node
  JOIN rate AS r ON r.node = m.node AND r.name = 'evicted_keys' AND r.difference > 0
  -- Recognize a job queue by the commands that workers use to fetch jobs.
  -- Blocking commands have a lower threshold, because a waiting worker makes few calls.
  JOIN command_stat AS c ON c.node = m.node
    AND (c.command IN ('blpop', 'brpop', 'brpoplpush', 'blmove', 'blmpop', 'bzpopmin', 'bzpopmax', 'bzmpop',
      'xreadgroup') AND c.calls >= 10
      OR c.command IN ('lpop', 'rpop', 'rpoplpush', 'lmove', 'lmpop', 'zpopmin', 'zpopmax', 'zmpop') AND c.calls >= 100)
  LEFT JOIN raised AS w ON w.node = m.node
  WHERE m.policy LIKE 'allkeys%'
  GROUP BY m.node
message: >-
  {node:node} holds a job queue (clients call {command}) and is evicting keys under the policy {policy}, so queued jobs
  are lost
impact: "The node has evicted {evicted:plural(key)} since startup. Evicted jobs never run, and no error is reported."
explain: |
  An allkeys policy suits a cache, whose data can be rebuilt. Jobs in lists, hashes and streams cannot be rebuilt. With
  noeviction a full server refuses new jobs with OOM, which the producer notices.
  To check manually: read evicted_keys in INFO stats, and look for commands such as BRPOP and RPOPLPUSH in INFO
  commandstats.
breaks: [memory]
explains: [clients/expire-or-evict-spikes]
evidence:
  - { node: node, info: evicted_keys }
  - { node: node, config: maxmemory-policy }
  - { source: "{node:node} INFO commandstats", text: "{command} and similar commands: {calls:plural(call)}" }
falsepositives:
  - "A cache that shares its server with a queue whose jobs may be lost."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: Raise maxmemory to {new_maxmemory:bytes} on the master and its replicas, provided that their hosts or
          containers have that much memory available.
        on: node.shard
        set: maxmemory {new_maxmemory}
      - text: >-
          Make sure that the hosts of the master and its replicas have memory to spare. Then raise maxmemory, replacing
          NEW_MAXMEMORY with a value above the used memory.
        if: not new_maxmemory
        on: node.shard
        set: maxmemory {NEW_MAXMEMORY}
      - text: Disable eviction so that no jobs are lost. The server will then refuse writes when it is full, so move any
          cached data to a separate server.
        on: node.shard
        set: maxmemory-policy noeviction
