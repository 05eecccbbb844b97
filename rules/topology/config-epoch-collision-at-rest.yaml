title: Two stopped masters have the same config epoch in their nodes.conf
severity: notice
applies: ">=3.0"
for: cluster
key: [node, other]
subjects: [node, other]
sql: |
  -- There are as many lines as the square of the nodes: the owners' own are picked out once.
  WITH own AS MATERIALIZED (
    SELECT s.node AS node, s.file AS file, s.id AS id, s.config_epoch AS epoch FROM nodes_conf_member AS s
    WHERE s.is_self = 1 AND s.role = 'master' AND s.slots <> ''
  )
  SELECT a.node AS node, b.node AS other, a.epoch AS epoch, a.file AS file, b.file AS other_file
  FROM own AS a
  JOIN own AS b ON b.epoch = a.epoch AND b.id > a.id
  -- While one of them runs its file may be old: its own word counts, in config-epoch-collision.
  LEFT JOIN node AS n ON n.state = 'answered' AND (n.id = a.id OR n.id = b.id)
  -- Of one cluster: the one knows the other.
  WHERE n.node IS NULL AND EXISTS (SELECT 1 FROM nodes_conf_member AS k WHERE k.file = a.file AND k.id = b.id)
message: "{node:node} and {other:node} both have config epoch {epoch} in their nodes.conf"
impact: "if both claim a slot when they start, their ids decide which of them keeps it, not which was right"
explain: |
  The config epoch is the version number of a master's claims: where two claim a slot, the higher epoch wins. So it must be
  unique. Files from different copies or edited by hand may have two that are equal.
  Nodes that meet with equal epochs settle it within a second of their start: the one with the smaller id takes a new epoch.
  As long as their slots differ nothing is lost.
  By hand: the seventh field of the line with "myself" in each nodes.conf.
explains: []
evidence:
  - { source: "{file}, own line", text: "config epoch {epoch}" }
  - { source: "{other_file}, own line", text: "config epoch {epoch}" }
falsepositives:
  - "Masters without slots have epoch 0 until they claim some."
references:
  - "redis/redis#1799"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Compare the slots in both files first. If they differ, just start the nodes and scan again.
      If both claim the same slots, start the one with the right data alone, and let it take a new epoch before the other starts:
        redis-cli -u redis://{node} CLUSTER BUMPEPOCH
tests:
  - name: two owners that are stalled
    given:
      nodes_conf_member:
        - { node: "h:9001", file: "a/nodes.conf", id: aa, is_self: 1, role: master, flags: "myself,master", slots: "0-9", slot_count: 10, config_epoch: 5 }
        - { node: "h:9002", file: "b/nodes.conf", id: bb, is_self: 1, role: master, flags: "myself,master", slots: "10-19", slot_count: 10, config_epoch: 5 }
        - { node: "h:9001", file: "a/nodes.conf", id: bb, is_self: 0, role: master, flags: master, slots: "10-19", slot_count: 10, config_epoch: 5 }
    expect: [{ node: "h:9001", other: "h:9002", epoch: 5 }]
  - name: the files are old, the nodes run and have settled it
    given:
      node: [{ node: "h:9001", id: aa, state: answered }, { node: "h:9002", id: bb, state: answered }]
      nodes_conf_member:
        - { node: "h:9001", file: "a/nodes.conf", id: aa, is_self: 1, role: master, flags: "myself,master", slots: "0-9", slot_count: 10, config_epoch: 5 }
        - { node: "h:9002", file: "b/nodes.conf", id: bb, is_self: 1, role: master, flags: "myself,master", slots: "10-19", slot_count: 10, config_epoch: 5 }
        - { node: "h:9001", file: "a/nodes.conf", id: bb, is_self: 0, role: master, flags: master, slots: "10-19", slot_count: 10, config_epoch: 5 }
    expect: []
  - name: nodes of two clusters whose files lie below one folder
    given:
      nodes_conf_member:
        - { node: "h:9001", file: "a/nodes.conf", id: aa, is_self: 1, role: master, flags: "myself,master", slots: "0-9", slot_count: 10, config_epoch: 5 }
        - { node: "h:9002", file: "b/nodes.conf", id: bb, is_self: 1, role: master, flags: "myself,master", slots: "10-19", slot_count: 10, config_epoch: 5 }
    expect: []
  - name: a master and its replica
    given:
      nodes_conf_member:
        - { node: "h:9001", file: "a/nodes.conf", id: aa, is_self: 1, role: master, flags: "myself,master", slots: "0-9", slot_count: 10, config_epoch: 5 }
        - { node: "h:9004", file: "b/nodes.conf", id: dd, is_self: 1, role: replica, flags: "myself,slave", slots: "", slot_count: 0, config_epoch: 5 }
    expect: []
