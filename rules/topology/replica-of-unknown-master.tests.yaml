tests:
  - name: nodes.conf was edited, but member.role is master
    given:
      member:
        - { id: aa, node: "h:9001", role: master, observers: 1, answered: 1 }
        - { id: dd, node: "h:9004", role: master, master_id: zz, observers: 1, answered: 1 }
      shard: [{ master: "h:9001", master_id: aa, live_replicas: 0 }]
    expect: []
  - name: nodes.conf was edited, but member.master_id is unknown
    given:
      member:
        - { id: aa, node: "h:9001", role: master, observers: 1, answered: 1 }
        - { id: dd, node: "h:9004", role: replica, master_id: ~, observers: 1, answered: 1 }
      shard: [{ master: "h:9001", master_id: aa, live_replicas: 0 }]
    expect: []
  - name: nodes.conf was edited, but member.answered is 0
    given:
      member:
        - { id: aa, node: "h:9001", role: master, observers: 1, answered: 1 }
        - { id: dd, node: "h:9004", role: replica, master_id: zz, observers: 1, answered: 0 }
      shard: [{ master: "h:9001", master_id: aa, live_replicas: 0 }]
    expect: []
  - name: "needs b.own = 1"
    given:
      member:
        - { id: "aa", node: "h:9001", role: "master", observers: 1, answered: 1 }
        - { id: "dd", node: "h:9004", role: "replica", master_id: "zz", observers: 1, answered: 1 }
      shard: [{ master: "h:9001", master_id: "aa", live_replicas: 0 }]
      belief: [{ subject_id: "dd", subject: "h:9004", role: "replica", master_id: "zz", own: 2 }]
    expect: []
  - name: "needs b.role = 'replica'"
    given:
      member:
        - { id: "aa", node: "h:9001", role: "master", observers: 1, answered: 1 }
        - { id: "dd", node: "h:9004", role: "replica", master_id: "zz", observers: 1, answered: 1 }
      shard: [{ master: "h:9001", master_id: "aa", live_replicas: 0 }]
      belief: [{ subject_id: "dd", subject: "h:9004", role: "other", master_id: "zz", own: 1 }]
    expect: []
  - name: "needs b.master_id IS NOT NULL"
    given:
      member:
        - { id: "aa", node: "h:9001", role: "master", observers: 1, answered: 1 }
        - { id: "dd", node: "h:9004", role: "replica", master_id: "zz", observers: 1, answered: 1 }
      shard: [{ master: "h:9001", master_id: "aa", live_replicas: 0 }]
      belief: [{ subject_id: "dd", subject: "h:9004", role: "replica", master_id: null, own: 1 }]
    expect: []
  - name: "needs m.answered = 1"
    given:
      member:
        - { id: "aa", node: "h:9001", role: "master", observers: 1, answered: 1 }
        - { id: "dd", node: "h:9004", role: "replica", master_id: "zz", observers: 1, answered: 0 }
      shard: [{ master: "h:9001", master_id: "aa", live_replicas: 0 }]
      belief: [{ subject_id: "dd", subject: "h:9004", role: "replica", master_id: "zz", own: 1 }]
    expect: []
  - name: its dead master was forgotten, and still has the slots
    given:
      member: [{ id: r, node: "h:2", answered: 1, observers: 4 }]
      belief: [{ subject_id: r, own: 1, role: replica, master_id: m }]
      shard: [{ master: "h:1", master_id: m, slot_count: 5461 }]
    expect: []
