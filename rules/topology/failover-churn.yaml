title: A shard has repeated failover elections
severity: error
applies: ">=3.0"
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
    -- A candidate asks all others for their vote, one message each.
    SELECT p.master AS master, SUM(CAST(ROUND(1.0 * i.votes_asked / MAX(1, n.known_nodes - 1)) AS INTEGER)) AS times,
      MAX(n.uptime_seconds) AS seconds
    FROM part AS p
    JOIN cluster_info AS i ON i.node = p.node AND i.votes_asked > 0
    JOIN node AS n ON n.node = p.node
    GROUP BY p.master
  ),
  seen AS (
    -- Three in ten minutes, on average since the start.
    SELECT t.master AS master, t.times AS times, t.seconds AS seconds FROM stood AS t
    WHERE t.times >= 3 AND t.seconds <= t.times * 200
    UNION ALL
    SELECT p.master, SUM(l.recent_count), 600
    FROM part AS p
    JOIN log_event AS l ON l.node = p.node AND l.kind IN ('election-won', 'takeover') AND l.age_seconds <= 3600
    GROUP BY p.master
    HAVING SUM(l.recent_count) >= 3
  )
  SELECT s.master AS master, MAX(s.times) AS times, MIN(s.seconds) AS seconds,
    (SELECT MAX(i.current_epoch) FROM cluster_info AS i) AS epoch,
    (SELECT MAX(n.node_timeout_ms) < 15000 FROM node AS n) AS short_timeout
  FROM seen AS s
  GROUP BY s.master
message: "The shard of {master:node} had {times} failover elections within {seconds:duration}"
impact: "Each failover causes a few seconds of downtime and loses the writes that were not yet replicated."
explain: |
  Repeated failovers mean that healthy nodes appear to fail, or that a user or tool triggers the failovers. Common
  causes are a cluster-node-timeout below the longest pause of a node (slow commands, fork, swapping), a network that
  drops packets, virtual machines that are migrated, or two controllers that each promote a different master.
  To check manually: cluster_stats_messages_auth-req_sent in CLUSTER INFO counts vote requests (one per peer in each
  election), and cluster_current_epoch increases with each election. The log shows "Starting a failover election" and
  "Failover election won".
symptom_of: [agreement]
explains: [network/link-flapping]
evidence:
  - { source: "CLUSTER INFO of its nodes", text: "auth-req_sent for {times} elections, cluster_current_epoch {epoch}" }
falsepositives:
  - "A rolling restart or upgrade causes one or two failovers per shard."
  - "The failovers are old. The rule compares their number with the node's uptime."
references:
  - "redis/redis#2820"
  - "valkey-io/valkey#3996"
fix:
  - advice:
      - text: Check in the logs whether the failovers were requested manually or followed a timeout.
        on: master.shard
        grep_log: Marking node|[Ff]ailover|FAIL message
      - text: Raise the node timeout to its default on all nodes, so that short stalls do not cause a failover.
        if: short_timeout
        on: all.servers
        set: cluster-node-timeout 15000
      - text: Find out what stalls the master.
        rcdoctor: why slow {master}
tests:
  - name: one shard, four elections in five minutes
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }]
      member:
        - { node: "h:9001" }
        - { node: "h:9002" }
        - { node: "h:9004", master: "h:9001" }
        - { node: "h:9005", master: "h:9002" }
      cluster_info:
        - { node: "h:9001", votes_asked: 6, current_epoch: 12 }
        - { node: "h:9002", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9004", votes_asked: 6, current_epoch: 12 }
        - { node: "h:9005", votes_asked: 0, current_epoch: 12 }
      node:
        - { node: "h:9001", known_nodes: 4, uptime_seconds: 300, node_timeout_ms: 2000 }
        - { node: "h:9002", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9004", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9005", known_nodes: 4, uptime_seconds: 300 }
    expect: [{ master: "h:9001", times: 4, epoch: 12, short_timeout: 1 }]
  - name: the logs show five recent elections
    given:
      shard: [{ master: "h:9001" }]
      member: [{ node: "h:9001" }, { node: "h:9004", master: "h:9001" }]
      log_event:
        - { node: "h:9001", kind: election-won, recent_count: 3, age_seconds: 60 }
        - { node: "h:9004", kind: election-won, recent_count: 2, age_seconds: 90 }
    expect: [{ master: "h:9001", times: 5 }]
  - name: a rolling upgrade, one failover and back for each shard
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }]
      member:
        - { node: "h:9001" }
        - { node: "h:9002" }
        - { node: "h:9004", master: "h:9001" }
        - { node: "h:9005", master: "h:9002" }
      cluster_info:
        - { node: "h:9001", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9002", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9004", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9005", votes_asked: 3, current_epoch: 12 }
      node:
        - { node: "h:9001", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9002", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9004", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9005", known_nodes: 4, uptime_seconds: 300 }
    expect: []
  - name: many in a year, or a log that ended long ago
    given:
      shard: [{ master: "h:9001" }]
      member: [{ node: "h:9001" }]
      cluster_info: [{ node: "h:9001", votes_asked: 30, current_epoch: 60 }]
      node: [{ node: "h:9001", known_nodes: 4, uptime_seconds: 30000000 }]
      log_event: [{ node: "h:9001", kind: election-won, recent_count: 5, age_seconds: 600000 }]
    expect: []
