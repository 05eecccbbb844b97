tests:
  - name: configuration management sets replicaof on the new master
    given:
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", role_reported: slave }]
      log_event: [{ node: "h:2", file: /l, kind: told-to-follow, age_seconds: 3, text: "REPLICAOF h:1 enabled" }]
    expect: [{ node: "s:1", name: main, told: "h:2", real_master: null }]
  - name: the Sentinel has heard of the change already
    given:
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", role_reported: master }]
    expect: []
  - name: it has died since
    given:
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 0 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", role_reported: slave }]
    expect: []
  - name: another server is a replica
    given:
      member: [{ node: "h:1", role: master, answered: 1 }, { node: "h:2", role: replica, master: "h:1", answered: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", role_reported: slave }]
    expect: []
  - name: only the Sentinels with this name and address are listed, and REPLICAOF went to another server
    given:
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:2", role_reported: slave }
        - { node: "t:1", name: main, master: "h:1", role_reported: master }
        - { node: "u:1", name: alias, master: "h:2", role_reported: master }
      log_event:
        - { node: "h:3", kind: told-to-follow, age_seconds: 3 }
        - { node: "h:2", kind: full-sync, age_seconds: 3 }
    expect: [{ nodes: "s:1", told: null }]
  - name: after a manual swap of the roles, all Sentinels must monitor the new master
    given:
      member: [{ node: "h:1", role: master, answered: 1 }, { node: "h:2", role: replica, master: "h:1", answered: 1 }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:2", role_reported: slave }
        - { node: "s:2", name: main, master: "h:2", role_reported: slave }
      log_event: [{ node: "h:2", file: /l, kind: told-to-follow, age_seconds: 25, text: "REPLICAOF h:1 enabled" }]
    expect: [{ nodes: "s:1 s:2", real_master: "h:1" }]
  - name: the leader of a failover waits for a long full sync
    given:
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", role_reported: slave, failover_state: reconf_slaves }]
    expect: []
  - name: the real master rejects rcdoctor, but still feeds its replica
    given:
      member: [{ node: "h:1", role: master, answered: 0 }, { node: "h:2", role: replica, master: "h:1", answered: 1 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", role_reported: slave }]
    expect: [{ real_master: "h:1" }]
