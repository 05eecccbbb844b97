title: A counter of a node fits the error of an application
severity: notice
basis: observation
suspect: true
key: [node, name, quote]
subjects: [node]
optional: [info, member, error_stat, command_stat, cluster_info, memory, config, client_route, slot_disagreement,
  acl_log]
tables:
  field:
    columns: [name]
    rows: [[evicted_keys], [expired_keys], [rdb_last_load_keys_expired], [rejected_connections], [evicted_clients],
      [client_output_buffer_limit_disconnections], [client_query_buffer_limit_disconnections], [sync_partial_err]]
  activity_of:
    columns: [command, name]
    rows: [[flushall, flush], [flushdb, flush], [del, delete], [unlink, delete], [getdel, delete], [blpop, blocking],
      [brpop, blocking], [blmove, blocking], [blmpop, blocking], [brpoplpush, blocking], [bzpopmin, blocking],
      [bzpopmax, blocking], [xread, blocking], [xreadgroup, blocking], [wait, blocking]]
sql: |
  WITH counted AS (
    SELECT e.node, IIF(e.error = 'MOVED' AND n.role = 'replica', 'MOVED_BY_REPLICA', e.error) AS name,
      e.count AS amount, 'errorstat_' || e.error || ':count=' || e.count AS quote,
      CASE e.error
        WHEN 'OOM' THEN EXISTS (SELECT 1 FROM memory AS m
          WHERE m.node = e.node AND m.limit_bytes > 0 AND m.used_bytes > 0.8 * m.limit_bytes)
        WHEN 'READONLY' THEN n.role = 'replica'
        -- Each run of rcdoctor without a password causes five errors, and one rejected TIME.
        WHEN 'NOAUTH' THEN c.error = e.error AND e.count > 5 * (SELECT TOTAL(s.rejected) FROM command_stat AS s
          WHERE s.node = e.node AND s.command = 'time')
          -- A client that ignores the failure of AUTH gets NOAUTH too.
          AND NOT EXISTS (SELECT 1 FROM acl_log AS l WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.count >= 3)
        -- The redirect is correct, and the client could have followed it.
        WHEN 'MOVED' THEN c.symptom = 'moved' AND c.owner = COALESCE(c.node, c.owner) AND e.node <> c.owner
          AND NOT EXISTS (SELECT 1 FROM slot_disagreement)
          AND NOT EXISTS (SELECT 1 FROM client_route AS r WHERE r.result IS NOT 'ok')
        ELSE c.error = e.error END AS proves
    FROM complaint AS c, error_stat AS e JOIN node AS n ON n.node = e.node
    UNION ALL
    SELECT i.node, IIF(n.role = 'sentinel', 'sentinel_', '') || i.field, CAST(i.value AS INTEGER),
      i.field || ':' || i.value,
      i.field = 'rejected_connections' AND c.symptom = 'max-clients'
        -- The evictions may be old if the node can no longer evict.
        OR i.field = 'evicted_keys' AND EXISTS (SELECT 1 FROM memory AS m
          WHERE m.node = i.node AND m.limit_bytes > 0 AND m.policy <> 'noeviction')
    FROM complaint AS c, field AS f CROSS JOIN node AS n CROSS JOIN info AS i ON i.node = n.node AND i.field = f.name
    WHERE i.value <> '0'
    UNION ALL
    SELECT s.node, a.name, s.calls, 'cmdstat_' || s.command || ':calls=' || s.calls, 0
    FROM complaint AS c, activity_of AS a JOIN command_stat AS s ON s.command = a.command
    WHERE s.calls > 0 AND (a.name <> 'blocking' OR s.command = COALESCE(c.command, s.command))
    UNION ALL
    SELECT s.node, IIF(s.command = 'auth' AND n.auth_required = 0, 'needless_auth', 'failed'), s.failed + s.rejected,
      'cmdstat_' || s.command || ':rejected_calls=' || s.rejected || ',failed_calls=' || s.failed, 0
    FROM complaint AS c, command_stat AS s JOIN node AS n ON n.node = s.node
    WHERE s.failed + s.rejected > 0 AND s.command IN (COALESCE(c.command, s.command), 'auth')
    UNION ALL
    -- READONLY holds for one connection, so a replica may reject reads although clients have sent it.
    SELECT s.node, 'reads_rejected', s.rejected,
      'cmdstat_readonly:calls=' || r.calls || ', cmdstat_' || s.command || ':rejected_calls=' || s.rejected, 1
    FROM complaint AS c, command_stat AS r
    JOIN member AS m ON m.node = r.node AND m.master = COALESCE(c.owner, c.node, m.master)
    JOIN error_stat AS e ON e.node = r.node AND e.error = 'MOVED'
    JOIN command_stat AS s ON s.node = r.node AND s.rejected > 0
    WHERE r.command = 'readonly' AND r.calls > 0
      AND (s.command GLOB '*get*' OR s.command GLOB '*range*' OR s.command IN ('exists', 'smembers', 'ttl'))
    UNION ALL
    -- Valkey waits for its replicas in CLUSTER SETSLOT, regardless of min-replicas-to-write.
    SELECT e.node, 'setslot', e.count,
      'errorstat_NOREPLICAS:count=' || e.count || ', cmdstat_cluster|setslot:calls=' || s.calls, 1
    FROM complaint, error_stat AS e JOIN node AS n ON n.node = e.node AND n.flavour = 'valkey'
    JOIN command_stat AS s ON s.node = e.node AND s.command = 'cluster|setslot' AND s.calls >= e.count
    JOIN config AS k ON k.node = e.node AND k.name = 'min-replicas-to-write' AND k.origin = 'live' AND k.value = '0'
    WHERE e.error = 'NOREPLICAS'
    UNION ALL
    SELECT i.node, 'elected', i.votes_asked, 'cluster_stats_messages_auth-req_sent:' || i.votes_asked, 0
    FROM complaint, cluster_info AS i JOIN node AS n ON n.node = i.node AND n.role = 'master' WHERE i.votes_asked > 0
  )
  SELECT k.node AS node, k.name AS name, k.amount AS amount, k.quote AS quote,
    IIF(k.proves, 'warning', NULL) AS severity
  FROM counted AS k
message: "{node:node} reports {quote}"
impact: The counted event has occurred since the node started, and may be what the application saw.
explain: |
  A scan reports a counter only while it grows, because a total says nothing about the present. rcdoctor why also uses
  totals: they prove a cause if they count the very error that the application reports, and otherwise only suggest one.
falsepositives: ["Events that another client caused, or that are much older than the error."]
references: ["https://redis.io/docs/latest/commands/info/"]
fix:
  - advice:
      - text: To see whether this problem coincides with the error, record when the problem begins and ends.
        rcdoctor: watch {node}
