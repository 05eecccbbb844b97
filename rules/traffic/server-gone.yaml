title: A node's process was down
severity: error
basis: observation
client_effect: connections_fail
key: [node]
subjects: [node]
parameters:
  seconds: { default: 1, unit: "s", meaning: "time that a restart may take" }
optional: [traffic_event, traffic_sentinel, traffic_command]
sql: |
  -- Find the servers whose restart does not affect clients: Sentinels, and masters that Sentinel has replaced.
  WITH unused AS (
    SELECT t.sentinel AS node, -1 AS since FROM traffic_sentinel AS t GROUP BY t.sentinel
    UNION ALL
    SELECT s.master, MIN(n.first_s) FROM traffic_sentinel AS s
    JOIN traffic_sentinel AS n ON n.name = s.name AND n.config_epoch > s.config_epoch AND n.master <> s.master
    GROUP BY s.master
  ),
  bus AS (
    SELECT u.node AS node, MAX(u.last_at) AS last_at, MAX(u.seconds) AS seconds
    FROM connect_failure AS u WHERE u.bus = 1 GROUP BY u.node
  ),
  -- A write command that never got a reply may have crashed the node.
  unanswered AS (
    SELECT t.node AS node, t.command AS command, t.client AS client, MIN(t.last_s) AS last_s FROM traffic_command AS t
    WHERE t.replies = 0 AND t.writes = 1 AND t.command NOT LIKE 'B%' AND t.command <> 'XREADGROUP' GROUP BY t.node
  )
  SELECT o.node AS node, COUNT(*) AS times, MIN(o.began_at) AS at, SUM(o.connections) AS connections,
    SUM(o.requests) AS requests, SUM(o.attempts) AS attempts, MIN(o.frame) AS frame, MIN(o.stream) AS stream,
    PRINTF('%.1f', MAX(MAX(o.seconds), 0.1)) AS seconds, MIN(k.command) AS command, MIN(k.client) AS client,
    IIF(MIN(k.command) IS NULL, 'unknown', 'command') AS cause,
    -- A restart goes unnoticed if nobody tries to connect, so an outage without an end has no known length.
    CASE WHEN COUNT(*) > 1 THEN 'repeated' WHEN o.ended_at IS NULL THEN 'open' ELSE 'once' END AS outages,
    CASE WHEN MAX(o.ended_at IS NULL) THEN 'still_down'
      WHEN b.last_s < MIN(o.ended_s) AND x.last_at > MAX(o.ended_at) AND x.seconds > MAX(o.seconds) + 2 THEN 'no_bus'
      ELSE 'back' END AS afterwards,
    IIF(o.node IN (SELECT u.server FROM connect_failure AS u) OR SUM(o.requests) > 0, NULL, 'none') AS client_effect,
    (SELECT MAX(e.frame) FROM traffic_event AS e WHERE e.kind = 'server_up' AND e.node = o.node) AS back_frame,
    -- A server that has gone down more than once may do so again.
    COUNT(*) = 1 AND o.ended_at IS NOT NULL
      AND (x.last_at > o.ended_at AND x.seconds > o.seconds + 2) IS NOT 1 AS is_over
  FROM traffic_outage AS o
  LEFT JOIN bus_node AS b ON b.node = o.node
  LEFT JOIN unused AS c ON c.node = o.node AND c.since < o.began_s
  LEFT JOIN bus AS x ON x.node = o.node
  LEFT JOIN unanswered AS k ON k.node = o.node AND o.began_s - k.last_s BETWEEN 0 AND 2
  WHERE o.was_up = 1
  GROUP BY o.node
  -- Ignore a single short restart, unless the node was marked as failed or clients were affected.
  HAVING COUNT(*) >= 2 OR MAX(o.ended_at IS NULL) = 1 OR MAX(o.seconds) >= :seconds * 10
    OR o.node IN (SELECT e.subject FROM traffic_event AS e WHERE e.kind = 'fail')
    -- Even a planned restart leaves one request unanswered (SHUTDOWN), so that request shows no harm to clients.
    OR MAX(c.node) IS NULL AND (SUM(o.requests) > COUNT(*) OR MAX(o.seconds) >= :seconds AND o.node IN (
      -- Ignore refused connections from the server's own host, because a restart script may poll the port.
      SELECT u.server FROM connect_failure AS u WHERE u.outcome = 'refused' AND u.client <> u.server_host))
message: "{node:node} went down at {at:time}{cause}. {afterwards} ({outages})"
impact: "A node that is down can't serve clients or replicas."
words:
  afterwards:
    back: The node has since restarted
    still_down: "The capture shows no restart"
    no_bus: The node restarted without its cluster bus, so cluster-enabled is probably not set
  outages:
    open: "{attempts:plural(connection attempt)} refused"
    once: "up to {seconds} s of downtime"
    repeated: "down {times:plural(time)}, for up to {seconds} s each"
  cause: { command: ", right after {command} from {client}", unknown: "" }
explain: |
  All connections to a node close at once, and its host rejects new connections with RST. The host is therefore up, but
  the process has exited. The cause is a crash, a kill (by the kernel when memory runs out, or by a supervisor), or a
  requested shutdown. PFAIL flags, a failover, refused clients and loading are shown as consequences.
symptom_of: [startup, process]
breaks: [responses, slot_owners, sessions]
explains: [traffic/connect-refused, traffic/bus-port-refused, persistence/loading-long, replication/full-sync-loop,
  network/unreachable-from-here, clients/script-not-loaded]
evidence:
  - { source: "{node:node}",
      text: "SYN answered by RST: first in frame {frame}, tcp.stream eq {stream}, {attempts:plural(time)}" }
falsepositives:
  - "A firewall that starts rejecting with RST."
  - "A planned shutdown."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Read the log to see why the server exited.
        server: previous_log
      - text: As root, check whether the kernel killed the server for lack of memory.
        if: not in container
        shell: dmesg -T | grep -i 'killed process'
        where: host
        read_only: true
      - text: Check the last exit code of the container.
        if: in container
        server: status
cases:
  already_down:
    basis: observation
    sql: |
      -- Find the nodes that were down throughout the capture. These nodes refuse connections and send no
      -- cluster bus messages.
      SELECT o.node AS node, o.began_at AS at, o.attempts AS attempts, o.frame AS frame, o.stream AS stream,
        IIF(o.node IN (SELECT u.server FROM connect_failure AS u), NULL, 'none') AS client_effect
      FROM traffic_outage AS o
      LEFT JOIN bus_node AS b ON b.node = o.node
      WHERE o.was_up = 0 AND o.ended_at IS NULL AND o.attempts >= 20 AND COALESCE(b.last_frame, 0) <= o.frame
        AND o.node IN (SELECT c.node FROM connect_failure AS c WHERE c.bus = 1 AND c.outcome = 'refused')
    message: "{node:node} was already down at {at:time}, and the capture shows no restart"
    impact: "The host refused {attempts:plural(connection attempt)}."
