title: Two masters have the same config epoch
severity: warning
applies: ">=3.0"
key: [node, other]
subjects: [node, other]
confirm: 2s
sql: |
  SELECT a.subject AS node, b.subject AS other, a.config_epoch AS epoch
  FROM belief AS a
  JOIN belief AS b ON b.own = 1 AND b.role = 'master' AND b.slots <> '' AND b.config_epoch = a.config_epoch
    AND b.subject_id > a.subject_id
  WHERE a.own = 1 AND a.role = 'master' AND a.slots <> ''
message: "{node:node} and {other:node} both have config epoch {epoch}"
impact: "nothing fails yet; if both claim a slot later, the conflict can't be resolved"
explain: |
  The config epoch is the version number of a master's claims: where two claim a slot, the higher epoch wins. So it must be
  unique. Nodes that meet with equal epochs settle it within a second: the one with the smaller id takes a new one. If it persists,
  the two do not hear each other.
  Since 6.0 a replica shows the epoch of its master, before that its own; only masters are compared here.
explains: []
evidence:
  - { source: "CLUSTER NODES of {node}, own line", text: "config epoch {epoch}" }
  - { source: "CLUSTER NODES of {other}, own line", text: "config epoch {epoch}" }
falsepositives:
  - "Right after create, for a second."
  - "A replica shows the epoch of its master."
references:
  - "redis/redis#1799"
  - "redis/redis#3442"
  - "valkey-io/valkey#974"
fix:
  - title: "give {node} a new config epoch"
    risk: safe
    on: node
    run: [CLUSTER, BUMPEPOCH]
    undo: []
    check: { gone_within: 5s }
tests:
  - name: two owners
    given:
      belief:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 5, own: 1 }
        - { subject_id: bb, subject: "h:9002", role: master, slots: "10-19", config_epoch: 5, own: 1 }
        - { subject_id: bb, subject: "h:9002", role: master, slots: "10-19", config_epoch: 5, own: 0 }
    expect: [{ node: "h:9001", other: "h:9002", epoch: 5 }]
  - name: a master and its replica
    given:
      belief:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 5, own: 1 }
        - { subject_id: dd, subject: "h:9004", role: replica, slots: "", config_epoch: 5, own: 1 }
    expect: []
  - name: two masters without slots
    given:
      belief:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "", config_epoch: 0, own: 1 }
        - { subject_id: bb, subject: "h:9002", role: master, slots: "", config_epoch: 0, own: 1 }
    expect: []
