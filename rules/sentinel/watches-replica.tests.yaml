tests:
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
