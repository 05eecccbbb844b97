tests:
  - name: started with options alone
    given: { node: [{ node: "h:1", state: answered, cluster_enabled: 1, config_file: "" }] }
    expect: [{ node: "h:1", case: null }]
  - name: the file may not be written
    given:
      node: [{ node: "h:1", state: answered, cluster_enabled: 1, config_file: /c/redis.conf }]
      log_event:
        - { node: "h:1", file: /l, kind: config-rewrite-failed, since_start: 1,
            text: "CONFIG REWRITE failed: Permission denied", last_at: "2026-11-25T10:00:00.000" }
    expect: [{ node: "h:1", case: rewrite_failed, log: /l }]
  - name: it failed once and then succeeded
    given:
      node: [{ node: "h:1", state: answered, cluster_enabled: 1, config_file: /c/redis.conf }]
      log_event:
        - { node: "h:1", file: /l, kind: config-rewrite-failed, since_start: 1, text: x,
            last_at: "2026-11-25T10:00:00.000" }
        - { node: "h:1", file: /l, kind: config-rewritten, since_start: 1, text: x, last_at: "2026-11-25T10:05:00.000" }
    expect: []
  - name: with a file, or not known
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 1, config_file: /c/redis.conf }
        - { node: "h:2", state: refused, cluster_enabled: 1 }
    expect: []
  - name: a plain server with a read-only file; a Sentinel has a rule of its own
    given:
      node:
        - { node: a, state: answered, role: master, cluster_enabled: 0, config_file: /c/redis.conf }
        - { node: s, state: answered, role: sentinel, config_file: /c/sentinel.conf }
      log_event:
        - { node: a, kind: config-rewrite-failed, since_start: 1 }
        - { node: s, kind: config-rewrite-failed, since_start: 1 }
    expect: [{ node: a, case: rewrite_failed }]
  - name: a rewrite failed after an earlier success, and other nodes have no such trouble now
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 1, config_file: /r.conf }
        - { node: "i:1", state: answered, cluster_enabled: 1, config_file: /r.conf }
        - { node: "j:1", state: answered, cluster_enabled: 0, config_file: "" }
      log_event:
        - { node: "h:1", file: /l, kind: config-rewritten, since_start: 1, last_at: "2026-11-25T09:00:00" }
        - { node: "h:1", file: /l, kind: config-rewrite-failed, since_start: 1, last_at: "2026-11-25T10:00:00" }
        - { node: "h:1", file: /l, kind: election-won, since_start: 1, last_at: "2026-11-25T11:00:00" }
        - { node: "i:1", file: /l, kind: config-rewrite-failed, since_start: 0, last_at: "2026-11-24T10:00:00" }
        - { node: "k:1", file: /l, kind: config-rewritten, since_start: 1, last_at: "2026-11-25T11:00:00" }
    expect: [{ node: "h:1", case: rewrite_failed }]
