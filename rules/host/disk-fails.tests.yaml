tests:
  - name: read-only, not mounted, errors
    given:
      disk:
        - { node: "h:1", path: /data, device: /dev/sda1, read_only: 1 }
        - { node: "i:1", path: /data/redis, device: /dev/sda1, read_only: 0, unmounted: /data }
        - { node: "j:1", path: /data, device: /dev/sdb1, read_only: 0 }
      host_process: [{ node: "h:1", machine: h }, { node: "i:1", machine: i }, { node: "j:1", machine: j }]
      kernel_trouble:
        - { machine: j, kind: disk, device: sdb, age_seconds: 60, text: "I/O error, dev sdb" }
        - { machine: h, kind: disk, device: sdz, age_seconds: 60, text: x }
    expect: [{ node: "h:1", case: read_only }, { node: "i:1", case: unmounted }, { node: "j:1", case: errors }]
  - name: a unit with ProtectSystem=full, whose directory was moved
    given:
      disk: [{ node: "h:1", path: /usr/data, device: /dev/sda1, read_only: 0 }]
      stopped_server: [{ node: "h:1", machine: h, unit: redis.service }]
      log_event:
        - { node: "h:1", file: /l, kind: nodes-conf-unwritable, since_start: 1,
            text: "Can't open nodes.conf in order to acquire a lock: Read-only file system" }
    expect: [{ node: "h:1", case: sandboxed, unit: redis.service }]
  - name: a healthy disk
    given:
      disk: [{ node: "h:1", path: /data, device: /dev/sda1, read_only: 0 }]
      host_process: [{ node: "h:1", machine: h }]
    expect: []
  - name: only the config file of one server is read-only; another can't open its AOF
    given:
      disk: [{ node: a, path: /data, read_only: 0 }, { node: b, path: /data, read_only: 0 }]
      log_event:
        - { node: a, kind: config-rewrite-failed, since_start: 1, age_seconds: 5,
            text: "CONFIG REWRITE failed: Read-only file system" }
        - { node: b, kind: last-word, since_start: 1, age_seconds: 5,
            text: "Can't open the append-only file: Read-only file system" }
      stopped_server: [{ node: a }, { node: b }]
    expect: [{ node: b, case: sandboxed }]
  - name: errors of last week, of another host's disk, and a hung task are not errors of this disk
    given:
      disk: [{ node: "h:1", device: /dev/sda1, read_only: 0 }]
      host_process: [{ node: "h:1", machine: h, started_seconds: 900000 }]
      stopped_server: [{ node: "i:1", machine: i }]
      kernel_trouble:
        - { machine: h, kind: disk, device: sda, age_seconds: 600000 }
        - { machine: h, kind: hung-task, device: sda, age_seconds: 60 }
        - { machine: i, kind: disk, device: sda, age_seconds: 60 }
    expect: []
  - name: a directory was read-only before the last start, or days ago; only the stopped server still suffers
    given:
      disk: [{ node: "h:1", read_only: 0 }, { node: "h:2", read_only: 0 }, { node: "i:1", read_only: 0 }]
      host_process: [{ node: "h:1", machine: h }, { node: "h:2", machine: h }]
      stopped_server: [{ node: "i:1", machine: i }]
      log_event:
        - { node: "h:1", kind: save-failed, since_start: 0, age_seconds: 60, text: Read-only file system }
        - { node: "h:2", kind: save-failed, since_start: 1, age_seconds: 600000, text: Read-only file system }
        - { node: "i:1", kind: save-failed, since_start: 1, age_seconds: 600000, text: Read-only file system }
    expect: [{ node: "i:1", machine: i, case: sandboxed }]
  - name: a running and a stopped server
    given:
      disk: [{ node: a, path: /d, unmounted: /d }, { node: b, path: /d, unmounted: /d }]
      host_process: [{ node: a, machine: m, user: redis }]
      stopped_server: [{ node: b, machine: m, user: redis }]
    expect: [{ node: a, stopped: 0 }, { node: b, stopped: 1 }]
  - name: one server has saved since its disk was remounted, and the errors are on another logical volume
    given:
      disk: [{ node: a, device: /dev/vda, read_only: 0 }, { node: b, read_only: 0 }]
      host_process: [{ node: a, machine: m }]
      kernel_trouble: [{ machine: m, kind: disk, device: dm-3, age_seconds: 60 }]
      persistence: [{ node: a, save_status: ok }, { node: b, save_status: err }]
      log_event:
        - { node: a, kind: save-failed, since_start: 1, age_seconds: 5, text: Read-only file system }
        - { node: b, kind: save-failed, age_seconds: 5, text: Read-only file system }
    expect: [{ node: b, case: sandboxed }]
  - name: of three caches, the replica and the cluster node need a writable disk
    given:
      disk: [{ node: a, read_only: 1 }, { node: b, read_only: 1 }, { node: c, read_only: 1 }]
      node:
        - { node: a, role: master, cluster_enabled: 0 }
        - { node: b, role: replica, cluster_enabled: 0 }
        - { node: c, role: master, cluster_enabled: 1 }
      server_status: [{ node: a, persists: 0 }, { node: b, persists: 0 }, { node: c, persists: 0 }]
      config:
        - { node: a, origin: live, name: repl-diskless-load, value: disabled }
        - { node: b, origin: live, name: repl-diskless-load, value: disabled }
        - { node: c, origin: live, name: repl-diskless-load, value: disabled }
    expect: [{ node: b }, { node: c }]
