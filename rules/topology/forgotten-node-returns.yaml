title: A removed node has rejoined the cluster
severity: warning
applies: ">=7.0"
key: [node]
subjects: [node]
sql: |
  WITH forgot AS (
    SELECT c.node AS node FROM command_stat AS c
    WHERE c.command = 'cluster|forget' AND c.calls > COALESCE(c.rejected, 0) + COALESCE(c.failed, 0)
  ),
  link AS (
    SELECT b.peer AS node, MAX(b.age_ms) FILTER (WHERE b.direction = 'to') / 1000 AS seconds,
      MAX(b.age_ms) / 1000 AS oldest_seconds
    FROM bus_link AS b
    -- CLUSTER FORGET closes the cluster bus link to the removed node, and a new link opens when that node rejoins.
    -- The age of the new link is therefore the time since the node rejoined.
    WHERE b.observer IN (SELECT f.node FROM forgot AS f)
    GROUP BY b.peer
  )
  SELECT m.node AS node, m.role AS role, l.seconds AS back_seconds, n.uptime_seconds AS uptime_seconds, m.id AS id,
    (SELECT COUNT(*) FROM forgot AS f) AS forgetters, (SELECT MIN(f.node) FROM forgot AS f) AS forgetter
  FROM member AS m
  JOIN node AS n ON n.node = m.node AND n.state = 'answered'
  JOIN link AS l ON l.node = m.node
  WHERE m.slot_count = 0
    -- To remove a node, an operator runs CLUSTER FORGET on all the other nodes.
    -- The removed node is therefore probably the one that never ran the command.
    AND m.node NOT IN (SELECT f.node FROM forgot AS f)
    AND (SELECT COUNT(*) FROM forgot AS f) * 2 > m.observers
    -- Nodes normally open their cluster bus links at startup. A much newer link suggests that a node rejoined.
    AND l.seconds + 60 < n.uptime_seconds
    AND l.seconds + 60 < (SELECT MIN(o.uptime_seconds) FROM node AS o WHERE o.node IN (SELECT f.node FROM forgot AS f))
    -- A node that rejoined by accident still has cluster bus links from before its removal.
    -- A node that was added again on purpose has only new links.
    AND l.oldest_seconds > l.seconds + 30
    AND m.observers > 0
message: "{node:node} rejoined the cluster {back_seconds:duration} ago, after CLUSTER FORGET had been run on
  {forgetters:plural(node)}"
impact: "The removed node is a cluster member again, so it may be promoted in a failover or receive slots during
  resharding."
explain: |
  CLUSTER FORGET removes a node from the node table and bans it for one minute (Valkey: cluster-blacklist-ttl). If the
  removed node is still running, it keeps pinging the other nodes, and gossip adds it again when the ban expires. In
  Valkey 8.1 the node can rejoin by itself. To remove a node permanently, stop it or run CLUSTER RESET on it, and then
  run CLUSTER FORGET on all other nodes.
  To check manually: run CLUSTER LINKS on a node that ran CLUSTER FORGET. The outbound link to the removed node is newer
  than the inbound link.
replaces: [traffic/forgotten-node-returns]
evidence:
  - { source: "CLUSTER LINKS of the other nodes",
      text: "the oldest link to {node} is {back_seconds:duration} old, while its uptime is {uptime_seconds:duration}" }
  - { source: "{forgetter:node} INFO commandstats", text: "cluster|forget was called" }
falsepositives:
  - "CLUSTER FORGET was run for a different node, and the link to this node was interrupted for another reason."
  - "A node that was added on purpose after it had run for a while."
  - "The node was stopped before the ban expired."
references:
  - "valkey-io/valkey#2788"
  - "valkey-io/valkey#4090"
  - "redis/redis#3948"
  - "https://redis.io/docs/latest/commands/cluster-forget/"
fix:
  - advice:
      - text: If the node was added again on purpose, no action is needed. Otherwise, check that the cluster can run
          without it, then stop it.
        rcdoctor: ok-to-stop {forgetter} {node} --no-restart-check
      - text: Once the node has stopped, review the plan for removing it from the cluster.
        rcdoctor: fix {forgetter} --gone {node}
cases:
  capture:
    title: A node that was removed with CLUSTER FORGET is still active
    subjects: { node: node, forgetter: about }
    parameters:
      seconds: { default: 60, unit: "s", meaning: "duration of the ban after CLUSTER FORGET" }
    sql: |
      SELECT b.node AS node, b.id AS id, e.node AS forgetter, e.frame AS frame, b.last_frame AS last_frame,
        CAST(b.last_s - e.seconds AS INTEGER) AS seconds
      FROM traffic_event AS e
      JOIN bus_node AS b ON b.node = e.subject
      WHERE e.kind = 'forgotten' AND b.last_s - e.seconds >= :seconds
    message: "{node:node} still sends cluster bus messages {seconds:duration} after it was removed with CLUSTER FORGET
      on {forgetter:node} (frame
      {frame})"
    impact: "CLUSTER FORGET bans a node for only one minute. After that, the removed node may rejoin the cluster."
    evidence:
      - { source: "{forgetter:node}", text: "CLUSTER FORGET propagated: frame {frame}" }
      - { source: "{node:node}", text: "its last message: frame {last_frame}" }
