tests:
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
