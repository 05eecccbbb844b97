title: Two masters have the same config epoch
severity: error
applies: ">=3.0"
key: [node, other]
subjects: { node: node, other: node }
parameters:
  seconds: { default: 2, unit: "s", meaning: "time that both must have been heard for" }
sql: |
  SELECT a.node AS node, b.node AS other, a.config_epoch AS epoch, a.last_frame AS frame
  FROM bus_node AS a
  JOIN bus_node AS b ON b.cluster = a.cluster AND b.config_epoch = a.config_epoch AND b.role = 'master' AND a.id < b.id
  WHERE a.role = 'master' AND a.config_epoch > 0 AND a.failed = 0 AND b.failed = 0
    AND a.messages >= 3 AND b.messages >= 3
    AND MIN(a.last_s, b.last_s) >= :seconds AND a.last_s - b.last_s < :seconds AND b.last_s - a.last_s < :seconds
message: "{node:node} and {other:node} are masters with the same config epoch {epoch}: frame {frame}"
impact: "if both claim a slot, its owner is ambiguous; this resolves only when the two can communicate"
explain: |
  The config epoch says whose claim to a slot is newer, so no two masters may share one. When two that share one ping each other,
  the one with the smaller id takes a new one at once. If it persists, they don't hear each other, or both claims were made by hand
  (CLUSTER SET-CONFIG-EPOCH, FAILOVER TAKEOVER in two places).
explains:
  - traffic/slot-claimed-twice
evidence:
  - { source: "{node:node} and {other:node}", text: "both say config epoch {epoch} to the end: frame {frame}" }
falsepositives:
  - "Two clusters in one capture: their epochs have nothing to do with each other."
  - "Epoch 0 when a cluster is created."
  - "A replica shows the epoch of its master."
  - "A moment, until the two have pinged each other."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Give one of them a new epoch; if slots are disputed, settle those first:
        redis-cli -u redis://{node} CLUSTER BUMPEPOCH
tests:
  - name: both say 5
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, id: aa, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 1, id: bb, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 8.9, last_frame: 89 }
    expect: [{ node: "10.0.0.1:7001", other: "10.0.0.2:7001", epoch: 5 }]
  - name: others, zero, a replica, a dead one, too few, too early, long ago
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, id: aa, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 1, id: bb, role: replica, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0, last_frame: 89 }
        - { node: "10.0.0.3:7001", cluster: 1, id: cc, role: master, config_epoch: 5, failed: 1, messages: 30, last_s: 9.0, last_frame: 89 }
        - { node: "10.0.0.4:7001", cluster: 1, id: dd, role: master, config_epoch: 0, failed: 0, messages: 30, last_s: 9.0, last_frame: 89 }
        - { node: "10.0.0.5:7001", cluster: 1, id: ee, role: master, config_epoch: 0, failed: 0, messages: 30, last_s: 9.0, last_frame: 89 }
        - { node: "10.0.0.6:7001", cluster: 1, id: ff, role: master, config_epoch: 5, failed: 0, messages: 2, last_s: 9.0, last_frame: 89 }
        - { node: "10.0.0.7:7001", cluster: 1, id: gg, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 6.0, last_frame: 89 }
        - { node: "10.0.0.8:7001", cluster: 1, id: hh, role: master, config_epoch: 8, failed: 0, messages: 30, last_s: 1.0, last_frame: 89 }
        - { node: "10.0.0.9:7001", cluster: 1, id: ii, role: master, config_epoch: 8, failed: 0, messages: 30, last_s: 1.0, last_frame: 89 }
    expect: []
  - name: two clusters
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, id: aa, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 2, id: bb, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 8.9, last_frame: 89 }
    expect: []
