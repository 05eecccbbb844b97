tests:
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
