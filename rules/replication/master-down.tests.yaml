tests:
  - name: the port in replicaof has a typing error
    given:
      node: [{ node: "h:7", state: refused }, { node: "h:1", state: refused }, { node: "x:1", state: unresolvable }]
      member:
        - { id: "h:1", node: "h:1", role: master, observers: 1, fail_votes: 1 }
        - { id: "h:7", node: "h:7", role: master, observers: 1, fail_votes: 1 }
        - { id: "x:1", node: "x:1", role: master, observers: 1, fail_votes: 1 }
        - { id: bb, node: "h:2", role: replica, master: "h:7", answered: 1 }
      absent_member:
        - { node: "h:1", reason: stopped }
        - { node: "h:7", reason: never_reached }
        - { node: "x:1", reason: never_reached }
    expect: [{ case: null, node: "h:1" }, { case: never_reached, replica: "h:2" }, { case: null, node: "x:1" }]
  - name: the name of the master has a typing error
    given:
      node: [{ node: "db-mastre:1", port: 1, state: unresolvable }]
      member:
        - { id: "db-mastre:1", node: "db-mastre:1", role: master, observers: 1, fail_votes: 1 }
        - { id: bb, node: "h:2", role: replica, master: "db-mastre:1", answered: 1 }
    expect: [{ node: "db-mastre:1", how: unresolvable, misled: "h:2", gone_port: null }]
  - name: silent for its replica, too
    given:
      node: [{ node: "h:1", state: timed_out }]
      member: [{ id: "h:1", node: "h:1", role: master, observers: 1, fail_votes: 1 }]
    expect: [{ node: "h:1", state: timed_out, observers: 1, replicas: 0 }]
  - name: the replica hears from it
    given:
      node: [{ node: "h:1", state: refused }, { node: "g:1", state: timed_out }]
      member:
        - { id: "h:1", node: "h:1", role: master, observers: 1, fail_votes: 0, elsewhere: 1 }
        - { id: "g:1", node: "g:1", role: master, observers: 1, fail_votes: 0 }
    expect: []
  - name: it runs, and a replica is down
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: refused }]
      member:
        - { id: aa, node: "h:1", role: master, observers: 1, fail_votes: 0 }
        - { id: bb, node: "h:2", role: replica, observers: 1, fail_votes: 1 }
    expect: []
  - name: replicas of another master are not counted
    given:
      node: [{ node: "h:1", state: refused }]
      member:
        - { id: "h:1", node: "h:1", role: master, observers: 1, fail_votes: 1 }
        - { id: bb, node: "h:2", role: replica, master: "h:1", answered: 1 }
        - { id: cc, node: "h:3", role: replica, master: "a:1", answered: 1 }
        - { id: dd, node: "h:4", role: master, master: "h:1", answered: 1 }
    expect: [{ node: "h:1", replicas: 1, living: 1 }]
  - name: stated in pasted text or a log (master-down)
    given:
      reported_fault:
        - { node: "h:1", kind: master-down, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: one address came with a recent REPLICAOF and never worked, one worked, one is old
    given:
      node: [{ node: "a:1", state: refused }, { node: "b:1", state: refused }, { node: "c:1", state: refused }]
      member: [{ node: "a:1", role: master }, { node: "b:1", role: master }, { node: "c:1", role: master }]
      log_event:
        - { node: "a:2", kind: told-to-follow, age_seconds: 60, text: "REPLICAOF a:1 enabled" }
        - { node: "a:2", kind: full-sync, age_seconds: 9000 }
        - { node: "b:2", kind: told-to-follow, age_seconds: 60, text: "REPLICAOF b:1 enabled" }
        - { node: "b:2", kind: master-link-lost, age_seconds: 10 }
        - { node: "c:2", kind: told-to-follow, age_seconds: 9000, text: "REPLICAOF c:1 enabled" }
    expect: [{ node: "a:1", how: never_answered }, { node: "b:1", how: down }, { node: "c:1", how: down }]
  - name: the running replica with the newest data is proposed
    given:
      node: [{ node: "h:1", state: refused }]
      member:
        - { node: "h:1", role: master }
        - { node: "h:2", role: replica, master: "h:1", answered: 1 }
        - { node: "h:3", role: replica, master: "h:1", answered: 1 }
        - { node: "g:2", role: replica, master: "g:1", answered: 1 }
      replication:
        - { node: "h:2", applied_offset: 10 }
        - { node: "h:3", applied_offset: 20 }
        - { node: "g:2", applied_offset: 90 }
    expect: [{ node: "h:1", replica: "h:3" }]
  - name: its only replica is down, too
    given:
      node: [{ node: "h:1", state: refused }]
      member: [{ node: "h:1", role: master }, { node: "h:2", role: replica, master: "h:1", answered: 0 }]
    expect: [{ node: "h:1", living: 0, replica: null }]
  - name: the middle of a chain is down
    given:
      node: [{ node: "h:1", state: answered, host: h, port: 1 }, { node: "h:2", state: refused }]
      member:
        - { id: "h:2", node: "h:2", role: master, observers: 1, fail_votes: 1 }
        - { id: cc, node: "h:3", role: replica, master: "h:2", answered: 1 }
      replica_link: [{ node: "h:3", master: "h:2", status: down }]
      replication: [{ node: "h:1", role: master, replid: aa }, { node: "h:3", role: slave, replid: aa }]
    expect: [{ case: chained, node: "h:2", source_master: "h:1", orphans: "h:3" }]
