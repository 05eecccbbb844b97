tests:
  - name: a directory of root
    given:
      sentinel: [{ node: "s:1" }]
      log_event: [{ node: "s:1", kind: config-rewrite-failed, since_start: 1, text: not able to save }]
      runs_from: [{ node: "s:1", file: /etc/s.conf, read: 1 }]
    expect: [{ node: "s:1", file: /etc/s.conf, case: sentinel, server: null }]
  - name: a server behind Sentinels, with its file in a ConfigMap
    given:
      sentinel: [{ node: "s:1" }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      log_event: [{ node: "h:2", kind: config-rewrite-failed, since_start: 1, text: Read-only file system }]
    expect: [{ node: "h:2", sentinel: null, server: "h:2" }]
  - name: before its last start
    given:
      sentinel: [{ node: "s:1" }]
      log_event: [{ node: "s:1", kind: config-rewrite-failed, since_start: 0, text: not able to save }]
    expect: []
  - name: stated in pasted text or a log (config-rewrite-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: config-rewrite-failed, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: it has saved the file since
    given:
      sentinel: [{ node: s }, { node: t }]
      log_event:
        - { node: s, kind: config-rewrite-failed, last_at: "2026-01-01T10:00:00" }
        - { node: s, kind: config-rewritten, last_at: "2026-01-01T11:00:00" }
        - { node: t, kind: config-rewritten, last_at: "2026-01-01T09:00:00" }
        - { node: t, kind: config-rewrite-failed, last_at: "2026-01-01T10:00:00" }
        - { node: t, kind: other, last_at: "2026-01-01T11:00:00" }
    expect: [{ node: t }]
  - name: in a compose file
    given: { sentinel_monitor: [{ node: s, file_mounted_alone: 1 }, { node: t, file_mounted_alone: 0 }] }
    expect: [{ case: in_files, node: s }]
  - name: a watched master and an unrelated server can't write their files
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      runs_from: [{ node: "g:1", file: /g.conf }]
      log_event: [{ node: "h:1", kind: config-rewrite-failed }, { node: "g:1", kind: config-rewrite-failed }]
    expect: [{ node: "h:1", file: null, master: null }]
