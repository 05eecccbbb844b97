tests:
  - name: configuration management sets replicaof on the new master
    given:
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", role_reported: slave }]
      log_event: [{ node: "h:2", file: /l, kind: told-to-follow, age_seconds: 3, text: "REPLICAOF h:1 enabled" }]
    expect: [{ node: "s:1", name: main, how: demoted, told: "h:2", host: null }]
  - name: the Sentinels were started again, with the file from before the failover
    given:
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
      node: [{ node: "s:1", state: answered, uptime_seconds: 20 }, { node: "h:1", host: h, port: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", role_reported: slave }]
      log_event: [{ node: "h:2", file: /l, kind: told-to-follow, age_seconds: 25, text: "REPLICAOF h:1 enabled" }]
    expect: [{ node: "s:1", how: wrong_address, told: null, host: h, port: 1 }]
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
    expect: [{ nodes: "s:1", how: wrong_address }]
