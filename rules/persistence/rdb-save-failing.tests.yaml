tests:
  - name: a master fails for an unknown reason; its log has only old errors, and the full disk is another node's
    given:
      persistence: [{ node: "h:1", save_status: err }]
      node: [{ node: "h:1", role: master }]
      disk: [{ node: "h:2", path: /2, free_bytes: 0 }]
      nodes_conf: [{ node: "h:1", state: ok }, { node: "h:2", state: missing }]
      config:
        - { node: "h:1", name: appendonly, value: "no", origin: live }
        - { node: "h:1", name: dir, value: /1, origin: /r.conf }
        - { node: "h:1", name: save, value: "", origin: /r.conf }
        - { node: "h:1", name: stop-writes-on-bgsave-error, value: "no", origin: /r.conf }
        - { node: "h:2", name: dir, value: /2, origin: live }
        - { node: "h:2", name: save, value: "", origin: live }
        - { node: "h:2", name: stop-writes-on-bgsave-error, value: "no", origin: live }
      log_event:
        - { node: "h:1", kind: disk-full, age_seconds: 90000, since_start: 1, text: No space left on device }
        - { node: "h:1", kind: fork-failed, age_seconds: 600, since_start: 0, text: Cannot allocate memory }
        - { node: "h:1", kind: save-failed, age_seconds: 5, since_start: 1, text: Background saving error }
        - { node: "h:2", kind: disk-full, age_seconds: 5, since_start: 1, text: No space left on device }
    expect: [{ why: unknown, effect: refuses, data_dir: null, text: null }]
  - name: the user that must own the directory
    given:
      persistence: [{ node: a, save_status: err, changes_since_save: 1 }]
      node: [{ node: a, role: master }]
      host_process: [{ node: b, user: other }, { node: a, user: redis }]
    expect: [{ server_user: redis }]
