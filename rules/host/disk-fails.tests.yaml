tests:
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
