title: Replicas keep disconnecting and reconnecting
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT r.node AS node, c.recent AS times, MIN(e.text) AS text, MIN(e.file) AS log,
    IIF(c.trend = 'unmeasured', n.uptime_seconds, MIN(600, n.uptime_seconds)) AS seconds
  FROM replication AS r
  JOIN counter AS c ON c.node = r.node AND c.name = 'syncs'
  JOIN node AS n ON n.node = r.node
  LEFT JOIN log_event AS e ON e.node = r.node AND e.kind IN ('replica-link-lost', 'replica-buffer-overflow')
    AND e.since_start = 1
  LEFT JOIN maintenance AS p ON p.node = r.node
  -- Restarts and failovers cause a few syncs per replica. An unstable link causes many more.
  WHERE r.role = 'master' AND (r.replicas > 0 OR c.trend = 'growing')
    AND c.recent >= 8 + (2 + COALESCE(p.failovers, 0)) * r.replicas
  GROUP BY r.node
message: "A replica of {node:node} reconnected repeatedly (at least {times} syncs in {seconds:duration})"
impact: "A replica falls behind at each disconnect, and needs a full sync if the backlog is too small."
words:
  why:
    master: the master closes the connection
    timeout: "the idle link probably times out, because repl-timeout is too short for the master's ping interval"
    network: a network problem is the likely cause
explain: |
  A replication link normally stays up for months. If it reconnects every minute, possible causes are a timeout in a
  firewall or a load balancer, repl-timeout, the output buffer limit for replicas, lost packets, or a script with CLIENT
  KILL. A single large value can exceed the buffer limit. An idle master pings every repl-ping-replica-period seconds
  (10 by default). A replica with a shorter repl-timeout mistakes the pause for a dead link. Before 7.0, an output
  buffer limit below repl-backlog-size also disconnects a replica each time it catches up (Redis 6.2.6).
  On a master with a long uptime, the counters alone do not date the reconnects. A scan then needs the master's log, or
  else rcdoctor watch.
  To check manually: read sync_partial_ok and sync_full in INFO stats, and the logs of both sides.
symptom: true
symptom_of: [replication]
breaks: [redundancy]
explains: [replication/repl-backlog-too-small]
evidence:
  - { node: node, info: sync_full }
  - { node: node, info: sync_partial_ok }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "Tests that restart replicas repeatedly."
  - "A link that broke once or twice."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "redis/redis#11667"
fix:
  - advice:
      - text: Find out from the logs of the master and its replicas why the link breaks.
        on: node.shard
        grep_log: "[Tt]imeout|timedout|output buffer limits|Connection with .* lost"
      - text: If the logs show neither a timeout nor a buffer limit, look for a firewall, proxy or script that closes
          the connection.
cases:
  logged:
    basis: observation
    key: [replica]
    subjects: { replica: from, node: to }
    optional: [node]
    sql: |
      SELECT t.node AS node, t.peer AS replica, COUNT(*) AS times, MAX(t.text) AS text, t.file AS log
      FROM timeline AS t
      WHERE t.kind = 'link-lost' AND t.role = 'master' AND t.file IS NOT NULL AND t.age_seconds < 600
        AND NOT EXISTS (SELECT 1 FROM node AS n WHERE n.origin = 'observed')
        -- replication/full-sync-loop reports replicas that need a full sync each time.
        AND t.peer NOT IN (SELECT s.node FROM sequence AS s WHERE s.kind = 'sync-loop')
      GROUP BY t.node, t.peer
      HAVING COUNT(*) >= 5
    message: "{node:node} lost the connection to its replica {replica} {times:plural(time)} within ten minutes"
    evidence: [{ source: "{log}", text: "{text}" }]
  capture:
    severity: error
    basis: observation
    key: [replica, master]
    subjects: { replica: from, master: to }
    optional: [capture_quality]
    sql: |
      SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, COUNT(*) AS count,
        MIN(r.frame) AS first_frame, MAX(r.frame) AS last_frame, SUM(r.closed_by_master = 1) AS by_master,
        MAX(r.offset) - MIN(r.offset) AS moved,
        CASE WHEN SUM(r.closed_by_master = 1) > 0 THEN 'master'
          -- If the replication offset barely grows, the master is sending only pings.
          -- When a replica closes such an idle link, the likely cause is repl-timeout.
          WHEN SUM(r.closed_by_master = 0) >= 2 AND MAX(r.offset) - MIN(r.offset) < COUNT(*) * 100
            -- repl-timeout is at least one second, so it cannot explain more than one reconnect per second.
            AND COUNT(*) <= COALESCE((SELECT q.seconds + 2 FROM capture_quality AS q), 1e9)
            THEN 'timeout'
          ELSE 'network' END AS why
      FROM resync AS r
      -- Skip partial resyncs that change the replication ID, because the cause is a failover and not a broken link.
      WHERE r.answer = 'partial' AND (r.asked_replid = r.replid) IS NOT 0
      GROUP BY r.replica, r.replica_port, r.master
      HAVING COUNT(*) >= 3
    message: "{replica:node} lost its replication link to {master:node} and reconnected {count:plural(time)}"
    cause: "{why}"
    evidence:
      - source: "{master:node} to {replica:node}"
        text: >-
          +CONTINUE {count:plural(time)}, offset advanced by {moved:bytes}, {by_master} links closed by the master:
          frames {first_frame} to {last_frame}
    fix:
      - advice:
          - text: Raise the replica's timeout above the master's repl-ping-replica-period, which is 10 seconds by
              default.
            if: why = timeout
            on: replica
            set: repl-timeout 60
          - text: If the master has memory to spare, let it buffer more writes for its replicas. Use limits higher than
              the current ones.
            if: why = master
            on: master
            set: client-output-buffer-limit "slave 1gb 512mb 120"
          - text: Look for values that are large enough to fill the replica output buffer.
            if: why = master
            rcdoctor: keys {master}
          - text: Look for packet loss between the two hosts, and for a firewall or proxy that closes connections.
            if: why = network
