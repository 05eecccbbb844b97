tests:
  - name: an AOF has the changes, unless it fails too or was deleted
    given:
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }, { node: "h:4" }]
      persistence:
        - { node: "h:1", save_status: err, aof_enabled: 1, aof_write_status: ok }
        - { node: "h:2", save_status: err, aof_enabled: 1, aof_write_status: err }
        - { node: "h:3", save_status: err, aof_enabled: 0, aof_write_status: ok }
        - { node: "h:4", save_status: err, aof_enabled: 1, aof_write_status: ok }
      config: [{ node: "h:4", name: dir, value: "", origin: live }]
    expect:
      - { node: "h:1", restart: aof, case: disk_in_doubt }
      - { node: "h:2", restart: unsaved }
      - { node: "h:3", restart: unsaved }
      - { node: "h:4", restart: unsaved }
  - name: its directory was deleted, with the log
    given:
      node: [{ node: "h:9001", state: answered, role: master }]
      persistence: [{ node: "h:9001", save_status: err }]
      nodes_conf: [{ node: "h:9001", origin: live, file: /d/nodes.conf, state: missing }]
    expect: [{ node: "h:9001", why: folder_deleted }]
  - name: its directory was deleted, so no disk is known
    given:
      persistence: [{ node: "h:9001", save_status: err }]
      node: [{ node: "h:9001", role: master }]
      config:
        - { node: "h:9001", name: dir, value: /data/redis, origin: live }
        - { node: "h:9001", name: dir, value: /other, origin: redis.conf }
        - { node: "h:9001", name: save, value: "3600 1", origin: live }
        - { node: "h:9099", name: dir, value: /elsewhere, origin: live }
      server_status: [{ node: "h:9001", saves_rdb: 1 }]
    expect: [{ node: "h:9001", data_dir: /data/redis }]
  - name: its directory was deleted, and only a new process can use a new one
    given:
      persistence:
        - { node: "h:1", save_status: err }
        - { node: "h:2", save_status: err }
        - { node: "h:3", save_status: err }
      node:
        - { node: "h:1", role: master, version_num: 80203 }
        - { node: "h:2", role: replica, version_num: 80203 }
        - { node: "h:3", role: master, version_num: 60214 }
      config:
        - { node: "h:1", name: dir, value: "", origin: live }
        - { node: "h:1", name: dir, value: /data, origin: /r.conf }
        - { node: "h:2", name: dir, value: "", origin: live }
        - { node: "h:3", name: dir, value: "", origin: live }
    expect:
      - { node: "h:1", data_dir: /data, case: restart_master }
      - { node: "h:2", data_dir: null, case: restart_replica }
      - { node: "h:3", data_dir: null, case: set_dir }
  - name: a replica, whose settings are unknown
    given: { persistence: [{ node: "h:9004", save_status: err }], node: [{ node: "h:9004", role: replica }] }
    expect: [{ node: "h:9004", effect: may_refuse, severity: null }]
  - name: save is empty by design
    given:
      persistence: [{ node: "h:9001", save_status: err }]
      node: [{ node: "h:9001", role: master }]
      server_status: [{ node: "h:9001", saves_rdb: 0 }]
    expect: []
  - name: all is saved
    given:
      persistence: [{ node: "h:9001", save_status: ok }]
      node: [{ node: "h:9001", role: master }]
      server_status: [{ node: "h:9001", saves_rdb: 1 }]
    expect: []
  - name: the log says that the disk is full
    given:
      persistence: [{ node: "h:1", save_status: err, changes_since_save: 5 }]
      node: [{ node: "h:1", role: master }]
      log_event: [{ node: "h:1", file: /l, kind: disk-full, count: 3, age_seconds: 9, text: No space left on device }]
    expect: [{ node: "h:1", case: disk_full }]
  - name: a directory of root
    given:
      persistence: [{ node: "h:1", save_status: err, changes_since_save: 5 }]
      node: [{ node: "h:1", role: master }]
      disk: [{ node: "h:1", path: /d, free_bytes: 900000000 }]
      log_event:
        - { node: "h:1", file: /l, kind: save-failed, count: 3, age_seconds: 9,
            text: "Failed opening the temp RDB file: Permission denied" }
    expect: [{ node: "h:1", why: unwritable, case: disk_in_doubt }]
  - name: a capture shows MISCONF replies
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: MISCONF, count: 3, first_frame: 5 }
    expect: [{ case: capture, count: 3, clients: 1 }]
  - name: another error
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: OOM, count: 3, first_frame: 5 }]
    expect: []
  - name: stated in pasted text or a log (save-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: save-failed, text: x }
        - { node: "h:2", kind: fork-failed, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }, { case: reported, node: "h:2" }]
  - name: a master fails for an unknown reason; its log has only old errors, and the full disk is another node's
    given:
      persistence: [{ node: "h:1", save_status: err }]
      node: [{ node: "h:1", role: master }]
      error_stat: [{ node: "h:1", error: MISCONF }]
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
  - name: since Redis 7.0, a replica exits at the next write
    given:
      persistence: [{ node: a, save_status: err }, { node: b, save_status: err }]
      node: [{ node: a, role: replica, version_num: 70211 }, { node: b, role: replica, version_num: 60206 }]
      config:
        - { node: a, name: stop-writes-on-bgsave-error, value: "yes", origin: live }
        - { node: b, name: stop-writes-on-bgsave-error, value: "yes", origin: live }
    expect: [{ node: a, effect: exits }, { node: b, effect: memory_only }]
  - name: the log shows that the data directory is the root directory
    given:
      reported_fault:
        - { node: "h:1", kind: save-failed, text: "Failed opening x.rdb (in server root dir /) for saving" }
        - { node: "h:2", kind: save-failed, text: "Failed opening x.rdb (in server root dir /data) for saving" }
    expect: [{ case: in_root, node: "h:1" }, { case: reported, node: "h:2" }]
