title: A long-running script is blocking a node
severity: critical
basis: observation
data_loss: true
fix_kind: repair
client_effect: requests_fail
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, n.detail AS detail, m.slots AS slots, COALESCE(m.slot_count, 0) AS slot_count,
    CASE
      WHEN n.detail LIKE '%FUNCTION KILL%' THEN 'FUNCTION KILL'
      WHEN n.detail LIKE '%module%' THEN 'CLIENT KILL'
      ELSE 'SCRIPT KILL' END AS kill_command,
    IIF(s.live_replicas > 0, IIF(EXISTS (SELECT 1 FROM node AS o WHERE o.cluster_enabled = 1), 'failover', 'promote'),
      'shutdown') AS last_resort,
    CASE WHEN n.detail LIKE '%FUNCTION KILL%' THEN 'function' WHEN n.detail LIKE '%module%' THEN 'module'
      ELSE 'script' END AS busy_with, 100 AS share_percent
  FROM node AS n
  LEFT JOIN member AS m ON m.node = n.node
  LEFT JOIN shard AS s ON s.master = n.node
  WHERE n.state = 'busy'
message: "{node:node} is blocked by a script and rejects other commands with BUSY"
impact: >-
  The node serves no clients{#cluster}, and no failover starts{/cluster}. {kill_command} stops a script that has not
  written data. If the script has written data, let it finish or run {last_resort}.
words:
  last_resort:
    failover: CLUSTER FAILOVER FORCE on a replica and then SHUTDOWN NOSAVE on the blocked node
    promote: SHUTDOWN NOSAVE after a replica has been promoted
    shutdown: SHUTDOWN NOSAVE, which loses all writes since the last save, also on any replica
explain: |
  Scripts and functions run in the single thread that serves all clients. After busy-reply-threshold (lua-time-limit
  before 7.0; 5 seconds) the server yields from the script periodically to respond to bus pings and to reject clients
  with "BUSY Redis is busy running a script". Only SCRIPT KILL, FUNCTION KILL and SHUTDOWN NOSAVE still work. A script
  that has already written data can't be killed (UNKILLABLE), since its writes would be only partly applied;
  errorstat_UNKILLABLE (6.2+) counts such attempts. Split long scripts into several short calls. To check manually,
  confirm that commands return BUSY and that other nodes show no fail flag.
breaks: [speed, execution, replication]
explains: [clients/event-loop-blocked]
evidence:
  - { source: "{node:node}", text: "{detail}" }
falsepositives:
  - "A node that does not reply at all is frozen, or in the first seconds of a script."
  - "The script has since been fixed. CONFIG RESETSTAT clears the counter."
references:
  - "https://redis.io/docs/latest/develop/programmability/"
  - "https://redis.io/docs/latest/commands/script-kill/"
fix:
  - { title: kill the script, risk: disruptive, procedure: stop-script }
  - advice:
      - text: Kill the script. The client that called it will get an error.
        if: busy_with = script
        run: SCRIPT KILL
      - text: Kill the function. The client that called it will get an error.
        if: busy_with = function
        run: FUNCTION KILL
      - text: Wait for the module command to finish, because it can't be killed.
        if: busy_with = module
      - text: Only if the node stays busy and you can't wait, promote a replica. Writes that were not replicated will
          be lost.
        if: [in cluster, last_resort = failover]
        on: node.replica
        run: CLUSTER FAILOVER FORCE
        optional: true
      - text: Only after a replica has become master, stop the busy node without saving. Then start the
          server again.
        if: last_resort = failover promote
        on: node
        run: SHUTDOWN NOSAVE
        optional: true
      - text: The node can't list its replicas while it is busy. If it has one, scan it too, so that it can take over.
          Replace REPLICA_ADDRESS with its host and port.
        if: last_resort = shutdown
        rcdoctor: scan {node} {REPLICA_ADDRESS}
      - text: Only if the node has no replica and you can't wait, stop it and start it again. Without an AOF, all writes
          since the last save will be lost, also on any replica. With an AOF, only the script's writes will be lost.
        if: last_resort = shutdown
        on: node
        run: SHUTDOWN NOSAVE
        optional: true
cases:
  capture:
    severity: error
    basis: observation
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        MIN(e.first_frame) AS first_frame,
        (
          SELECT MIN(c.client) FROM traffic_command AS c
          WHERE c.node = e.node AND c.command IN ('EVAL', 'EVALSHA', 'EVAL_RO', 'EVALSHA_RO', 'FCALL', 'FCALL_RO')
            AND (c.replies < c.calls OR c.max_us >= 1000000)
        ) AS culprit, MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over,
        'EVAL,EVALSHA,EVAL_RO,EVALSHA_RO,FCALL,FCALL_RO' AS commands
      FROM traffic_error AS e
      WHERE e.code = 'BUSY'
      GROUP BY e.node
    message: >-
      {node:node} was blocked by a script and rejected {count:plural(request)} from {clients:plural(client)} with BUSY
    impact: The node serves no other requests until the script ends.
    evidence:
      - { source: "{node:node}", text: "-BUSY: first in frame {first_frame}" }
      - { source: "{culprit} to {node:node}", text: "EVAL or FCALL with a late or missing reply" }
    fix:
      - advice:
          - text: If the script is still running, preview how rcdoctor would stop it.
            rcdoctor: fix {node}
          - text: Once the script has ended, find it in the slow log and make it do less work per call.
            run: SLOWLOG GET 10
    breaks: [speed, execution]
    explains: []
  unkillable:
    title: A script could not be killed because it had already written data
    severity: warning
    basis: observation
    sql: |
      SELECT c.node AS node, c.total AS count, n.uptime_seconds AS uptime_seconds
      FROM counter AS c
      JOIN node AS n ON n.node = c.node
      WHERE c.name = 'errorstat_UNKILLABLE' AND c.trend <> 'past'
    message: >-
      {node:node} could not kill a script that had already written data ({count} attempts in {uptime_seconds:duration})
    impact: >-
      The node serves no requests while such a script runs. You can only let it finish, force a failover or kill the
      process.
    evidence:
      - { node: node, info: errorstat_UNKILLABLE }
      - { node: node, config: busy-reply-threshold }
    fix:
      - advice:
          - text: Once the script has ended, find it in the slow log and make it do less work per call.
            run: SLOWLOG GET 10
    breaks: []
  reported:
    title: A script has run for too long
    severity: error
    basis: observation
    client_effect: none
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'slow-script'
    message: "A script blocked {node:node}, and the log does not show that the script finished"
    impact: "While the script runs, all other clients get BUSY."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: If the script is still running, preview how rcdoctor would stop it.
            rcdoctor: fix {node}
          - text: Once the script has ended, find it in the slow log and make it do less work per call.
            run: SLOWLOG GET 10
