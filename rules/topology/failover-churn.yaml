title: A shard has repeated failover elections
severity: error
basis: observation
data_loss: true
for: cluster
key: [master]
subjects: [master]
sql: |
  WITH part AS (
    SELECT s.master AS master, s.master AS node FROM shard AS s
    UNION ALL
    SELECT s.master, m.node FROM shard AS s JOIN member AS m ON m.master = s.master
  ),
  stood AS (
    -- In each election, a replica sends one vote request to every other node. Divide the requests by the number of
    -- other nodes to estimate the number of elections.
    SELECT p.master AS master, MAX(n.uptime_seconds) AS seconds,
      SUM(MAX(0, CAST(ROUND(1.0 * i.recent / MAX(1, n.known_nodes - 1)) AS INTEGER) - COALESCE(w.failovers, 0)))
        AS times
    FROM part AS p
    JOIN counter AS i ON i.node = p.node AND i.name = 'vote_requests' AND i.recent > 0
    JOIN node AS n ON n.node = p.node
    LEFT JOIN maintenance AS w ON w.node = p.node
    -- While the master is down, the requests are retries of one election, which failover-stuck reports.
    WHERE p.master NOT IN (SELECT s.master FROM shard AS s WHERE s.master_alive = 0)
    GROUP BY p.master
  ),
  promoted AS (
    SELECT l.node AS node, SUM(l.recent_count) - COALESCE(w.recent_failovers, 0) AS times
    FROM log_event AS l
    LEFT JOIN maintenance AS w ON w.node = l.node
    WHERE l.kind IN ('election-won', 'takeover') AND l.age_seconds <= 3600
    GROUP BY l.node
  ),
  seen AS (
    SELECT t.master AS master, t.times AS times, t.seconds AS seconds FROM stood AS t
    WHERE t.times >= 3 AND t.seconds <= 600
    UNION ALL
    SELECT p.master, SUM(l.times), 600 FROM part AS p JOIN promoted AS l ON l.node = p.node
    GROUP BY p.master
    HAVING SUM(l.times) >= 3
  )
  SELECT s.master AS master, MAX(s.times) AS times, MIN(s.seconds) AS seconds,
    (SELECT MAX(i.current_epoch) FROM cluster_info AS i) AS epoch,
    (SELECT MAX(n.node_timeout_ms) < 15000 FROM node AS n) AS short_timeout
  FROM seen AS s
  GROUP BY s.master
message: "The shard of {master:node} had {times} failover elections within {seconds:duration}"
impact: "Each failover causes a few seconds of downtime and loses the writes that were not yet replicated."
explain: |
  Repeated failovers mean that healthy nodes appear to fail. Requested failovers are not counted. Common
  causes are a cluster-node-timeout below the longest pause of a node (slow commands, fork, swapping), a network that
  drops packets, or virtual machines that are migrated.
  To check manually: cluster_stats_messages_auth-req_sent in CLUSTER INFO counts vote requests (one per peer in each
  election), and cluster_current_epoch increases with each election. The log shows "Starting a failover election" and
  "Failover election won". The counter does not show when the elections took place, but the log does.
symptom: true
symptom_of: [agreement]
evidence:
  - { source: "CLUSTER INFO of its nodes", text: "auth-req_sent for {times} elections, cluster_current_epoch {epoch}" }
falsepositives:
  - "Before 7.0, CLUSTER FAILOVER FORCE may be counted if a node has also failed since the start."
references:
  - "redis/redis#2820"
  - "valkey-io/valkey#3996"
fix:
  - advice:
      - text: Check in the logs which node was marked as failed before each failover.
        on: master.shard
        grep_log: Marking node|[Ff]ailover|FAIL message
      - text: Raise the node timeout to its default on all nodes, so that short stalls do not cause a failover.
        if: short_timeout
        on: all.servers
        set: cluster-node-timeout 15000
      - text: Find out what stalls the master.
        rcdoctor: why slow {master}
cases:
  undated:
    title: A shard has had several failover elections
    severity: warning
    basis: inference
    rests_on: a counter of vote requests without times
    for: cluster
    sql: |
      SELECT s.master AS master, (SELECT MAX(i.current_epoch) FROM cluster_info AS i) AS epoch,
        SUM(MAX(0, c.total / MAX(1, n.known_nodes - 1) - COALESCE(w.failovers, 0))) AS times,
        MAX(n.node_timeout_ms) < 15000 AS short_timeout
      FROM shard AS s
      JOIN member AS m ON s.master IN (m.node, m.master)
      JOIN node AS n ON n.node = m.node
      JOIN counter AS c ON c.node = m.node AND c.name = 'vote_requests' AND c.trend = 'past'
      LEFT JOIN maintenance AS w ON w.node = m.node
      WHERE m.node NOT IN (SELECT l.node FROM server_log AS l)
        -- Peers reconnect to a node that stalls, so new links from most long-running servers date an outage.
        -- CLUSTER MEET also replaces a link, but only that of its sender.
        AND s.master IN (SELECT b.peer FROM bus_link AS b JOIN node AS o ON o.node = b.observer
          WHERE b.direction = 'to' AND o.uptime_seconds > 600
          GROUP BY b.peer HAVING SUM(b.age_ms < 600000) * 2 > COUNT(*))
      GROUP BY s.master
      HAVING times >= 3
    message: "The shard of {master:node} has had {times} unplanned failover elections since its servers started, and
      other nodes had to reconnect to the master in the last ten minutes"
    optional: [server_log]
