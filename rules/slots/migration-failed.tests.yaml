tests:
  - name: the target requires a password
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: login,
            text: "-NOAUTH", age_seconds: 9 }
      member: [{ id: t, node: "h:2" }]
    expect: [{ source: "h:1", target: "h:2", cause: login, times: 1 }]
  - name: Redis 8.8 imports from 7.2
    given:
      slot_migration:
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: login,
            age_seconds: 0, text: "Error reply to AUTH from the source: -WRONGPASS" }
      member: [{ id: s, node: "h:1" }]
      node: [{ node: "h:2", flavour: redis }]
    expect: [{ source: "h:1", cause: version, importer: "h:2", task: a, case: retrying }]
  - name: Valkey does not retry
    given:
      slot_migration:
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: login,
            age_seconds: 0 }
      member: [{ id: s, node: "h:1" }]
      node: [{ node: "h:2", flavour: valkey }, { node: "h:3", flavour: redis }]
    expect: [{ cause: login, importer: null }]
  - name: Redis does not retry what was cancelled
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: memory,
            age_seconds: 50 }
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: cancelled,
            age_seconds: 5 }
        - { node: "h:2", name: b, direction: import, slots: "10", peer_id: s, result: running, age_seconds: 1 }
      member: [{ id: t, node: "h:2" }, { id: s, node: "h:1" }]
      node: [{ node: "h:1", flavour: redis }, { node: "h:2", flavour: redis }]
    expect: [{ source: "h:1", importer: null }]
  - name: the target knows why, and tried twice
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: disconnected,
            age_seconds: 5 }
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: memory, text: OOM,
            age_seconds: 6 }
        - { node: "h:1", name: b, direction: export, slots: "5-9", peer_id: t, result: failed, cause: disconnected,
            age_seconds: 50 }
      member: [{ id: t, node: "h:2" }, { id: s, node: "h:1" }]
    expect: [{ source: "h:1", target: "h:2", cause: memory, reporter: "h:2", times: 2 }]
  - name: it worked in the end, was cancelled, is running, or failed long ago
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: login,
            age_seconds: 50 }
        - { node: "h:1", name: b, direction: export, slots: "5-9", peer_id: t, result: done, age_seconds: 9 }
        - { node: "h:1", name: c, direction: export, slots: "10", peer_id: t, result: failed, cause: cancelled,
            age_seconds: 9 }
        - { node: "h:1", name: d, direction: export, slots: "11", peer_id: t, result: running, age_seconds: 9 }
        - { node: "h:1", name: e, direction: export, slots: "12", peer_id: t, result: failed, cause: memory,
            age_seconds: 90000 }
      member: [{ id: t, node: "h:2" }]
    expect: []
  - name: other slots could move since, and these ones before
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: login,
            age_seconds: 50 }
        - { node: "h:1", name: b, direction: export, slots: "10", peer_id: t, result: done, age_seconds: 9 }
        - { node: "h:1", name: c, direction: export, slots: "5-9", peer_id: t, result: done, age_seconds: 90 }
      member: [{ id: t, node: "h:2" }]
    expect: [{ source: "h:1", times: 1 }]
  - name: the other end was told to cancel
    given:
      slot_migration:
        - { node: a, name: j, direction: export, peer_id: y, cause: cancelled, age_seconds: 5 }
        - { node: b, name: j, direction: import, peer_id: x, cause: disconnected, age_seconds: 5 }
        - { node: c, name: k, direction: import, peer_id: z, cause: disconnected, age_seconds: 5 }
        - { node: d, name: j, direction: import, peer_id: w, cause: memory, age_seconds: 5 }
    expect: [{ target: c }, { target: d }]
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
  - name: a migration was cancelled after ten seconds, and another one was repeated with half of its slots
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, peer_id: bb, slots: "0-9", cause: other, age_seconds: 14 }
        - { node: "h:2", name: a, direction: import, peer_id: aa, slots: "0-9", cause: cancelled, age_seconds: 4 }
        - { node: "h:3", name: b, direction: export, peer_id: bb, slots: "20-29", cause: memory, age_seconds: 60 }
        - { node: "h:3", name: c, direction: export, peer_id: bb, slots: "20-24", result: done, age_seconds: 30 }
    expect: []
