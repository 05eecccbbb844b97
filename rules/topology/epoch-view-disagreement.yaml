title: Nodes have a stale config epoch for a master
severity: notice
fix_kind: choice
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT a.subject AS node, a.config_epoch AS epoch, o.config_epoch AS seen_epoch, SUM(o.observers) AS observers
  FROM node_view AS a
  JOIN node_view AS o ON o.subject_id = a.subject_id AND o.role = 'master' AND o.config_epoch <> a.config_epoch
    AND o.health IN ('ok', 'pfail')
  WHERE a.own = 1 AND a.slots <> ''
  GROUP BY a.subject_id
message: "The master {node:node} has config epoch {epoch}, but
  {observers:plural(other node still lists|other nodes still list)} it with epoch {seen_epoch}"
impact: "Nothing fails yet. Nodes with a stale epoch may choose the wrong owner if another master claims the same
  slots."
explain: |
  A master sends its config epoch with every ping, so a new epoch reaches all nodes within a second or two. A node that
  still lists the old epoch has received no message from the master since the change. Look for findings about bus ports
  and links. The same applies to the current epoch, which is part of every cluster bus message. A node whose current
  epoch stays outdated receives no messages: its cluster bus is blocked in one direction, or it belongs to another
  cluster.
symptom_of: [agreement]
replaces: [traffic/epoch-lag]
evidence:
  - { source: "CLUSTER NODES of {node}, own line", text: "config epoch {epoch}" }
  - { source: "CLUSTER NODES of {observers:plural(other node)}", text: "config epoch {seen_epoch}" }
falsepositives:
  - "A failover or a reshard happened a moment ago."
  - "Two clusters in one capture, each with an epoch of its own."
references:
  - "redis/redis#4335"
  - "redis/redis#10798"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "assign a new config epoch to {node}"
    risk: safe
    on: node
    run: [CLUSTER, BUMPEPOCH]
    check: { gone_within: 10s }
  - advice:
      - text: Look for disconnected cluster bus links, and repair them first.
        run: CLUSTER NODES
      - text: If the nodes still disagree, give the master a new config epoch.
        run: CLUSTER BUMPEPOCH
        optional: true
cases:
  capture:
    title: A node has not received the current cluster epoch
    severity: warning
    parameters:
      seconds: { default: 5, unit: "s", meaning: "time allowed for a new epoch to reach all nodes" }
    sql: |
      SELECT b.node AS node, b.current_epoch AS epoch, m.current_epoch AS newest, MIN(m.node) AS other,
        CAST(b.last_s - m.epoch_s AS INTEGER) AS seconds, b.last_frame AS frame
      FROM bus_node AS b
      JOIN bus_node AS m ON m.cluster = b.cluster AND m.current_epoch > b.current_epoch
      WHERE b.last_s - m.epoch_s >= :seconds
        AND m.current_epoch = (SELECT MAX(x.current_epoch) FROM bus_node AS x WHERE x.cluster = b.cluster)
      GROUP BY b.node
    message: "{node:node} still reports cluster epoch {epoch}, although {other:node} reported epoch {newest} at least
      {seconds:duration} earlier (frame
      {frame})"
    impact: "The node misses changes to the cluster configuration, and its vote in a failover election does not count."
    evidence:
      - { source: "{node:node}", text: "current epoch {epoch} in its last message, frame {frame}" }
    fix:
      - advice:
          - text: Check that the node is in the same cluster as {other}, and that no cluster bus link is disconnected.
            run: CLUSTER NODES
