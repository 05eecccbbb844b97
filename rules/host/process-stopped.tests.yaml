tests:
  - name: a snapshot script without its SIGCONT, and a paused container
    given:
      host_process:
        - { node: "h:1", machine: m, pid: 7, stopped: 1 }
        - { node: "h:2", machine: m, pid: 8, stopped: 0, frozen: 1 }
    expect: [{ node: "h:1", case: signal }, { node: "h:2", case: cgroup }]
  - name: it runs
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, stopped: 0, frozen: 0 }, { node: "h:2", machine: m, pid: 8 }]
    expect: []
  - name: a file system that stays frozen, and one that was frozen for a moment
    given:
      host_process:
        - { node: "h:1", machine: m, pid: 7, waits_in: percpu_rwsem_wait }
        - { node: "h:2", machine: m, pid: 8, waits_in: percpu_rwsem_wait }
      node: [{ node: "h:1", state: unresponsive }, { node: "h:2", state: answered }]
    expect: [{ node: "h:1", how: fsfreeze }]
  - name: it runs under strace
    given: { host_process: [{ node: "h:1", stopped: 1 }], node: [{ node: "h:1", state: answered }] }
    expect: []
