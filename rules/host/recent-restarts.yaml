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
