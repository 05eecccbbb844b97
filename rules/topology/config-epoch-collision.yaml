title: Two masters have the same config epoch
severity: warning
basis: observation
key: [node, other]
subjects: [node, other]
confirm: 2s
sql: |
  SELECT a.subject AS node, b.subject AS other, a.config_epoch AS epoch
  FROM node_view AS a
  JOIN node_view AS b ON b.own = 1 AND b.slots <> '' AND b.config_epoch = a.config_epoch
    AND b.subject_id > a.subject_id
  WHERE a.own = 1 AND a.slots <> ''
    -- Skip nodes that have not joined a cluster, because their config epochs cannot cause a conflict.
    AND NOT EXISTS (SELECT 1 FROM node AS n WHERE n.node IN (a.subject, b.subject) AND n.known_nodes = 1)
message: "The masters {node:node} and {other:node} both have config epoch {epoch}"
impact: "If both masters claim the same slot, the other nodes cannot decide which one owns it."
explain: |
  The config epoch is the version number of a master's slot claims. If two masters claim a slot, the higher epoch wins,
  so each epoch must be unique. A collision is normally resolved within a second, when the master with the smaller node
  ID increases its epoch. If the collision persists, the two masters cannot communicate. Only masters are compared,
  because since 6.0 a replica reports its master's epoch instead of its own. Equal epochs come from CLUSTER
  SET-CONFIG-EPOCH, CLUSTER FAILOVER TAKEOVER on two nodes, or a nodes.conf that was edited or restored. No data is lost
  as long as the masters claim different slots.
symptom_of: [bus]
breaks: [agreement]
evidence:
  - { source: "CLUSTER NODES of {node}, own line", text: "config epoch {epoch}" }
  - { source: "CLUSTER NODES of {other}, own line", text: "config epoch {epoch}" }
falsepositives:
  - "Epochs are equal for about a second after the cluster is created."
  - "A replica shows the epoch of its master."
  - "Masters without slots have epoch 0 until they claim some."
  - "Two clusters in one capture: their epochs are unrelated."
references:
  - "redis/redis#1799"
  - "redis/redis#3442"
  - "valkey-io/valkey#974"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Repair the cluster bus link between the two masters, which then resolve the collision themselves. If they
          claim the same slots, back up both first, because one of them will lose its keys.
        run: CLUSTER NODES
      - if: not in files
        rcdoctor: backup {node} backup-{node.port}
cases:
  capture:
    basis: observation
    parameters:
      seconds: { default: 2, unit: "s", meaning: "minimum time for which the capture must show both masters" }
    sql: |
      SELECT a.node AS node, b.node AS other, a.config_epoch AS epoch, a.last_frame AS frame
      FROM bus_node AS a
      JOIN bus_node AS b ON b.cluster = a.cluster AND b.config_epoch = a.config_epoch AND b.role = 'master'
        AND a.id < b.id
      WHERE a.role = 'master' AND a.config_epoch > 0 AND a.failed + b.failed = 0
        AND MIN(a.messages, b.messages) >= 3
        AND MIN(a.last_s, b.last_s) >= :seconds AND ABS(a.last_s - b.last_s) < :seconds
    message: "The masters {node:node} and {other:node} both have config epoch {epoch} (frame {frame})"
    evidence:
      - { source: "{node:node} and {other:node}",
          text: "both still report config epoch {epoch} when the capture ends: frame {frame}" }
