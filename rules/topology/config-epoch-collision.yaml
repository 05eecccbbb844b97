title: Two masters have the same config epoch
severity: warning
fix_kind: repair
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
impact: "Nothing fails yet. If both masters later claim the same slot, the conflict cannot be resolved."
explain: |
  The config epoch is the version number of a master's slot claims. If two masters claim a slot, the higher epoch wins,
  so each epoch must be unique. A collision is normally resolved within a second, when the master with the smaller node
  ID increases its epoch. If the collision persists, the two masters cannot communicate. Only masters are compared,
  because since 6.0 a replica reports its master's epoch instead of its own. Equal epochs come from CLUSTER
  SET-CONFIG-EPOCH, CLUSTER FAILOVER TAKEOVER on two nodes, or a nodes.conf that was edited or restored. No data is lost
  as long as the masters claim different slots.
breaks: [agreement]
replaces: [topology/config-epoch-collision-at-rest, traffic/epoch-collision]
evidence:
  - { source: "CLUSTER NODES of {node}, own line", text: "config epoch {epoch}" }
  - { source: "CLUSTER NODES of {other}, own line", text: "config epoch {epoch}" }
falsepositives:
  - "Epochs are equal for about a second after the cluster is created."
  - "A replica shows the epoch of its master."
  - "Masters without slots have epoch 0 until they claim some."
  - "Two clusters in one directory or capture: their epochs are unrelated."
references:
  - "redis/redis#1799"
  - "redis/redis#3442"
  - "valkey-io/valkey#974"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "assign a new config epoch to {node}"
    risk: safe
    on: node
    run: [CLUSTER, BUMPEPOCH]
    undo: []
    check: { gone_within: 5s }
cases:
  at_rest:
    severity: notice
    for: cluster
    sql: |
      -- Select the "myself" lines once for speed, because the nodes.conf files of N nodes have N * N lines in total.
      WITH own AS MATERIALIZED (
        SELECT s.node AS node, s.file AS file, s.id AS id, s.config_epoch AS epoch FROM nodes_conf_member AS s
        WHERE s.is_self = 1 AND s.slots <> ''
      )
      SELECT a.node AS node, b.node AS other, a.epoch AS epoch, a.file AS file, b.file AS other_file
      FROM own AS a
      JOIN own AS b ON b.epoch = a.epoch AND b.id > a.id
      -- The nodes.conf of a running node may be outdated, so compare the files only if neither master responds.
      LEFT JOIN node AS n ON n.state = 'answered' AND (n.id = a.id OR n.id = b.id)
      -- Config epochs collide only within one cluster, so one master's nodes.conf must list the other master.
      WHERE n.node IS NULL AND EXISTS (SELECT 1 FROM nodes_conf_member AS k WHERE k.file = a.file AND k.id = b.id)
    message: "{node:node} and {other:node} both have config epoch {epoch} in their nodes.conf"
    impact: "If both masters claim the same slot at startup, their node IDs decide the conflict, so the wrong master may
      keep the slot."
    evidence:
      - { source: "{file}, own line", text: "config epoch {epoch}" }
      - { source: "{other_file}, own line", text: "config epoch {epoch}" }
    fix:
      - advice:
          - text: >-
              Compare the slots in the "myself" lines of {file} and {other_file}. If the slots do not overlap, start
              both nodes. The collision will resolve automatically.
          - text: If the slots overlap, start only the node with the correct data, and set CORRECT_NODE to its address.
              Give that node a new config epoch before you start the other node.
            on: CORRECT_NODE
            run: CLUSTER BUMPEPOCH
  capture:
    severity: error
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
    fix:
      - advice:
          - text: >-
              Review the plan for giving one master a new config epoch. If the two masters claim the same slots, first
              decide which master has the correct data, because the higher epoch wins.
            rcdoctor: fix {node} {other}
