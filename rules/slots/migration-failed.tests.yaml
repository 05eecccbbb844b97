tests:
  - name: a malformed stream while ACL LOG has unrelated entries, and a replica repeats the failure
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5", peer_id: t, cause: stream, age_seconds: 9 }
        - { node: "h:4", name: a, direction: export, slots: "5", peer_id: "", cause: stream, age_seconds: 9 }
      member: [{ id: t, node: "h:2" }]
      authentication:
        - { origin: "h:1", target: "h:2", purpose: client, variant: running,
            user: redis, result: no_permission, missing: "~*" }
        - { origin: "h:1", target: "h:2", purpose: migration, variant: saved,
            user: sync, result: no_permission, missing: "~*" }
        - { origin: "h:3", target: "h:2", purpose: migration, variant: running,
            user: sync, result: no_permission, missing: "~*" }
        - { origin: "h:1", target: "h:3", purpose: migration, variant: running,
            user: sync, result: no_permission, missing: "~*" }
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
      authentication:
        - { origin: "h:1", target: "h:2", purpose: migration, variant: running, user: sync, result: unknown }
      acl_log: [{ node: "h:2", reason: command, user: sync, age_seconds: 9 }]
    expect: [{ cause: right }]
  - name: the user may not write keys, which does not explain a timeout
    given:
      slot_migration:
        - { node: "h:2", name: a, direction: import, slots: "5", peer_id: s, cause: stream, age_seconds: 9 }
        - { node: "h:3", name: b, direction: import, slots: "6", peer_id: s, cause: silent, age_seconds: 9 }
      member: [{ id: s, node: "h:1" }]
      authentication:
        - { origin: "h:1", target: "h:2", purpose: migration, variant: running,
            user: sync, result: no_permission, missing: "~*" }
        - { origin: "h:1", target: "h:3", purpose: migration, variant: running,
            user: sync, result: no_permission, missing: "~*" }
    expect: [{ target: "h:2", cause: permissions, user: sync, permissions: "~*" }, { target: "h:3", cause: silent }]
