title: A node restarted more recently than the other nodes
severity: notice
basis: observation
key: [node]
subjects: [node]
sql: |
  WITH life AS (
    SELECT n.node AS node, n.uptime_seconds AS seconds,
      ROW_NUMBER() OVER (ORDER BY n.uptime_seconds) AS place, COUNT(*) OVER () AS nodes
    FROM node AS n
    WHERE n.uptime_seconds IS NOT NULL
  ),
  typical AS (SELECT l.seconds AS seconds, l.nodes AS nodes FROM life AS l WHERE l.place = (l.nodes + 1) / 2)
  SELECT l.node AS node, l.seconds AS uptime_seconds, t.seconds AS typical_seconds
  FROM life AS l
  JOIN typical AS t
  -- Report nothing if over a quarter of the nodes restarted recently, which suggests a rolling restart or an upgrade.
  WHERE l.seconds < 3600 AND t.seconds > 86400
    AND (SELECT COUNT(*) FROM life AS o WHERE o.seconds < 3600) * 4 <= t.nodes
message: "{node:node} started {uptime_seconds:duration} ago, while most other nodes have been up for
  {typical_seconds:duration}"
impact: "If the restart was not planned, the server crashed or was killed, and this may happen again."
words:
  start:
    lately: ""
    without_failover: ", and its replica has not attempted a failover (cluster-node-timeout {node_timeout_ms})"
    from_aof: ", and is a replica with an AOF"
    empty: " without an AOF, and loaded no keys"
explain: |
  A supervisor restarts a server within seconds after a crash, and the only signs are a short uptime and perhaps a
  failover. The log then lacks "User requested shutdown". It ends with a crash report, or abruptly if the kernel killed
  the server.
  To check manually: uptime_in_seconds in INFO server, the log of the node, journalctl -k for "Out of memory".
symptom_of: [process]
evidence:
  - { node: node, info: uptime_in_seconds }
  - { node: node, info: run_id }
falsepositives:
  - "A planned restart, including a rolling restart of all nodes."
  - "A new cluster: all nodes started recently."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/debugging/"
fix:
  - advice:
      - text: Check the server's log for a shutdown request or a crash report.
        if: not in container
        grep_log: shutdown|BUG REPORT START|just started
      - text: Read the log of the previous run to see why the server exited.
        if: in container
        server: previous_log
      - text: As root, check whether the kernel killed the server for lack of memory.
        shell: dmesg -T | grep -i 'killed process'
        where: host
        read_only: true
cases:
  recent:
    basis: observation
    suspect: true
    symptom_of: []
    key: [node, start]
    optional: [takeover, cluster_info, bus_link, persistence, replication]
    sql: |
      SELECT n.node AS node, n.uptime_seconds AS uptime_seconds, 'lately' AS start, NULL AS severity,
        NULL AS node_timeout_ms
      FROM complaint, node AS n
      WHERE n.uptime_seconds < IIF((SELECT COUNT(*) FROM node) = 1, 300,
        MIN(3600, (SELECT MAX(o.uptime_seconds) - 5 FROM node AS o)))
      UNION ALL
      -- A link that is older than the master's process shows that the cluster was running when the master started.
      SELECT n.node, n.uptime_seconds, 'without_failover',
        IIF(EXISTS (SELECT 1 FROM bus_link AS b WHERE b.age_ms > (n.uptime_seconds + 1) * 1000), 'warning', NULL),
        n.node_timeout_ms
      FROM complaint, node AS n
      JOIN takeover AS t ON t.master = n.node AND t.eligible = 1
      JOIN node AS r ON r.node = t.replica AND r.uptime_seconds > n.uptime_seconds + 2
      JOIN cluster_info AS i ON i.node = r.node AND COALESCE(i.votes_asked, 0) = 0
      WHERE n.uptime_seconds < 86400
      UNION ALL
      SELECT n.node, n.uptime_seconds, IIF(n.role = 'replica', 'from_aof', 'empty'), NULL, NULL
      FROM complaint, node AS n JOIN persistence AS p ON p.node = n.node
      WHERE n.role = 'replica' AND p.aof_enabled = 1
        OR n.role = 'master' AND p.aof_enabled = 0 AND p.loaded_keys = 0 AND n.uptime_seconds < 86400
          AND (n.cluster_enabled IS NOT 1 OR n.slots_owned > 0)
          -- A promoted replica has received its data through replication.
          AND n.node NOT IN (SELECT r.node FROM replication AS r WHERE r.replid2 GLOB '*[^0]*')
    message: "{node:node} started {uptime_seconds:duration} ago{start}"
    evidence: []
