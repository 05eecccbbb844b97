tests:
  - name: a malformed stream while ACL LOG has unrelated entries, and a replica repeats the failure
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5", peer_id: t, cause: stream, age_seconds: 9 }
        - { node: "h:4", name: a, direction: export, slots: "5", peer_id: "", cause: stream, age_seconds: 9 }
      member: [{ id: t, node: "h:2" }]
      config: [{ node: "h:1", name: masteruser, value: sync }, { node: "h:1", name: syslog-ident, value: redis }]
      acl_log:
        - { node: "h:3", reason: command, user: sync, age_seconds: 9 }
        - { node: "h:2", reason: auth, user: sync, age_seconds: 9 }
        - { node: "h:2", reason: command, user: sync, age_seconds: 900 }
        - { node: "h:2", reason: command, user: redis, age_seconds: 9 }
    expect: [{ cause: stream }]
  - name: the target denied a command to the user of masteruser
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5", peer_id: t, cause: stream, age_seconds: 9 }
      member: [{ id: t, node: "h:2" }]
      config: [{ node: "h:1", name: masteruser, value: sync }]
      acl_log: [{ node: "h:2", reason: command, user: sync, age_seconds: 9 }]
    expect: [{ cause: right }]
