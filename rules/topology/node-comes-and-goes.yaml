title: A node repeatedly drops out of the cluster and returns
severity: error
basis: observation
for: cluster
key: [node]
subjects: [node]
confirm: 3s
sql: |
  WITH loss AS (
    -- Find the nodes that another node logged as failing at least three times in ten minutes, not
    -- counting planned restarts.
    SELECT m.node AS node, MAX(e.recent_count) AS times, 600 AS seconds, MIN(e.node) AS observer, MIN(e.file) AS file,
      MIN(e.text) AS text, MIN(e.age_seconds) AS age_seconds
    FROM log_event AS e
    JOIN member AS m ON m.id = e.subject_id
    LEFT JOIN maintenance AS p ON p.node = m.node
    WHERE e.kind = 'node-failing' AND e.recent_count - COALESCE(p.recent_restarts, 0) >= 3 AND e.age_seconds < 600
    GROUP BY m.node
    UNION ALL
    -- A peer reconnects when its pings get no reply.
    -- If most peers reconnected to a node in the last three seconds, that node has probably just stalled.
    SELECT t.peer, NULL, MAX(t.age_ms) / 1000 + 1, MIN(t.observer), NULL, NULL, NULL
    FROM bus_link AS t
    JOIN bus_link AS f ON f.observer = t.observer AND f.peer = t.peer AND f.direction = 'from' AND f.age_ms > 10000
    WHERE t.direction = 'to' AND t.peer IN (SELECT peer FROM bus_link WHERE age_ms < 2900)
    GROUP BY t.peer
    HAVING SUM(t.age_ms < 2900) * 2 > COUNT(*) AND COUNT(*) >= 2
      -- Peers reconnect one after another, so the second scan may still see the end of the same outage.
      -- The links that the first scan saw are then 3 to 6 seconds old.
      AND SUM(t.age_ms BETWEEN 2900 AND 6500) < 2
  )
  SELECT l.node AS node, MAX(l.times) AS times, MIN(l.seconds) AS seconds, MIN(l.observer) AS observer,
    MIN(l.file) AS log, MIN(l.text) AS text, n.uptime_seconds AS uptime_seconds,
    IIF(n.uptime_seconds < MIN(l.age_seconds) + 5, 'restarts', 'stalls') AS how,
    -- A server that has stayed up for a minute since its last outage has probably recovered.
    IIF(n.uptime_seconds < MIN(l.age_seconds) + 5 AND n.uptime_seconds >= 60, 'warning', NULL) AS severity,
    MIN(COALESCE(l.age_seconds, 0)) AS last_seconds
  FROM loss AS l
  -- A node that does not respond may simply be down.
  -- Report the node as unstable only if the logs show that it failed several times.
  JOIN node AS n ON n.node = l.node
    AND (n.state = 'answered' OR (is_unreachable(n.state) OR n.state = 'unresponsive') AND l.times IS NOT NULL)
  GROUP BY l.node
message: "The other nodes repeatedly lose and regain contact with {node:node}"
cause: "{how}"
impact: "Each outage blocks the node's clients for seconds and may trigger a failover."
words:
  how:
    restarts: "the server restarted during its last outage"
    stalls: "the server or its network stalls for seconds at a time, without a restart"
explain: |
  A process that stalls for longer than half of cluster-node-timeout loses its bus links. If the stall exceeds the full
  timeout, the node is marked FAIL. Common causes of repeated stalls are a virtual machine that is paused or migrated,
  CPU or disk contention, swapping, long commands, and kill -STOP from a backup script. A network that loses packets in
  bursts, or a node timeout that is too short for the workload, has the same effect.
  To check manually: CLUSTER LINKS on the other nodes (create-time), "Marking node … as failing" in their logs.
symptom_of: [bus]
breaks: [replication, agreement, service]
explains: [topology/node-slow, topology/node-unresponsive, traffic/pfail, traffic/node-failed]
evidence:
  - { source: "{observer:node} CLUSTER LINKS or log",
      text: "{node} was unreachable within the last {seconds:duration}, its uptime is {uptime_seconds:duration}" }
falsepositives:
  - "A single restart or pause. The problem is reported only if it is ongoing or has occurred three times in ten
    minutes."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Check the log for crashes, restarts and disk stalls.
        server: log
      - text: Look for slow commands and other stalls in the server.
        rcdoctor: why slow {node}
      - text: Watch the host during a stall. In the vmstat output, look for CPU steal (st), disk waits (wa) and swapping
          (si, so).
        shell: vmstat 1 10
        where: host
        read_only: true
cases:
  capture:
    basis: observation
    sql: |
      -- Several nodes report the same outage, so a sum would be too high. Use the highest count from any single node.
      SELECT w.node AS node, MAX(w.times) AS times, w.first_frame AS first_frame, w.last_frame AS last_frame,
        CAST(w.seconds AS INTEGER) AS seconds
      FROM (
        SELECT COALESCE(e.subject, e.node) AS node, COUNT(*) AS times, MIN(e.frame) AS first_frame,
          MAX(e.frame) AS last_frame, MAX(e.seconds) - MIN(e.seconds) AS seconds
        FROM traffic_event AS e
        WHERE e.kind IN ('back', 'pfail_withdrawn')
        GROUP BY e.kind, e.node, e.subject
        -- During a single outage, a node's PFAIL flag can be set and cleared twice if a FAIL message arrives late.
        -- The flag must therefore be cleared at least three times to show repeated outages.
        HAVING COUNT(*) >= IIF(e.kind = 'back', 2, 3)
      ) AS w
      WHERE w.seconds >= 2.0
      GROUP BY w.node
    message: "{node:node} became unreachable and recovered {times:plural(time)} in {seconds:duration} (frames
      {first_frame} to {last_frame})"
    evidence:
      - { source: "{node:node}",
          text: "recoveries from PFAIL or FAIL: {times} from frame {first_frame} to {last_frame}" }
