tests:
  - name: killed and still down
    given:
      stopped_server: [{ node: "h:9001", machine: m }]
      kernel_kill:
        - { machine: m, pid: 7, program: redis-server, node: "h:9001", source: dmesg, text: "Killed process 7" }
    expect: [{ node: "h:9001", pid: 7 }]
  - name: its log says that it exited for another reason
    given:
      stopped_server: [{ node: "h:9001", machine: m }]
      kernel_kill:
        - { machine: m, pid: 7, program: redis-server, node: "h:9001", source: dmesg, text: "Killed process 7" }
      log_event: [{ node: "h:9001", file: /l, kind: aof-corrupt, count: 1, since_start: 1, text: x }]
    expect: []
  - name: it said so before its last start, or another server did
    given:
      stopped_server: [{ node: "h:9001", machine: m }]
      kernel_kill:
        - { machine: m, pid: 7, program: redis-server, node: "h:9001", source: dmesg, text: "Killed process 7" }
      log_event:
        - { node: "h:9001", file: /l, kind: aof-corrupt, count: 1, since_start: 0, text: x }
        - { node: "h:9001", file: /l, kind: ready, count: 1, since_start: 1, text: x }
        - { node: "h:9002", file: /l, kind: aof-corrupt, count: 1, since_start: 1, text: x }
    expect: [{ node: "h:9001" }]
  - name: another process was killed, or the server runs again
    given:
      stopped_server: [{ node: "h:9001", machine: m }]
      kernel_kill:
        - { machine: m, pid: 8, program: java, node: null, source: dmesg, text: "Killed process 8" }
        - { machine: m, pid: 9, program: redis-server, node: "h:9002", source: dmesg, text: "Killed process 9" }
    expect: []
  - name: the limit of a container
    given:
      stopped_server: [{ node: "h:1", machine: m }]
      kernel_kill: [{ node: "h:1", pid: 7, text: "Memory cgroup out of memory: Killed process 7" }]
    expect: [{ why: cgroup }]
  - name: killed twice
    given: { host_process: [{ node: "h:9001", machine: m, cgroup_oom_kills: 2, cgroup_limit_bytes: 1000000000 }] }
    expect: [{ case: restarted, kills: 2 }]
  - name: never killed, or in no group with a limit
    given:
      host_process:
        - { node: "h:9001", machine: m, cgroup_oom_kills: 0, cgroup_limit_bytes: 1000000000 }
        - { node: "h:9002", machine: m, cgroup_oom_kills: 3 }
    expect: []
  - name: killed on a host without limits, and started again
    given:
      host: [{ machine: m, oom_kills: 1, uptime_seconds: 900000 }]
      host_process:
        - { node: "h:9001", machine: m, started_seconds: 600 }
        - { node: "h:9002", machine: m, started_seconds: 800000 }
    expect: [{ node: "h:9001", kills: 1 }]
  - name: something was killed, but all nodes have run equally long
    given:
      host: [{ machine: m, oom_kills: 1, uptime_seconds: 900000 }]
      host_process:
        - { node: "h:9001", machine: m, started_seconds: 800000 }
        - { node: "h:9002", machine: m, started_seconds: 800000 }
    expect: []
  - name: a container at its limit, one that was killed yesterday, and one that failed otherwise
    given:
      pod:
        - { node: "a:6379", pod: a, namespace: n, container: c, restarts: 3, reason: OOMKilled, state: running,
            age_seconds: 60, memory_limit: 1000000 }
        - { node: "b:6379", pod: b, namespace: n, container: c, restarts: 3, reason: OOMKilled, state: running,
            age_seconds: 90000 }
        - { node: "c:6379", pod: c, namespace: n, container: c, restarts: 3, reason: Error, state: waiting }
        - { node: "d:6379", pod: d, namespace: n, container: c, restarts: 0, reason: OOMKilled, state: exited,
            age_seconds: 90000 }
    expect: [{ pod: a, bound: limit, severity: null }, { pod: d, bound: none }]
  - name: a restart on a host without kills, while another host had one
    given:
      host: [{ machine: m, oom_kills: 0, uptime_seconds: 900000 }, { machine: n, oom_kills: 1, uptime_seconds: 900000 }]
      host_process:
        - { node: "h:1", machine: m, started_seconds: 600 }
        - { node: "h:2", machine: m, started_seconds: 800000 }
    expect: []
  - name: maxmemory is only lowered, and only if the data fits in the cgroup
    given:
      memory:
        - { node: a, peak_bytes: 100, limit_bytes: 0 }
        - { node: b, peak_bytes: 700, limit_bytes: 0 }
        - { node: c, peak_bytes: 100, limit_bytes: 300 }
      host_process:
        - { node: a, machine: m, cgroup_limit_bytes: 1000, cgroup_oom_kills: 1, started_seconds: 9 }
        - { node: b, machine: m, cgroup_limit_bytes: 1000, cgroup_oom_kills: 1, started_seconds: 9 }
        - { node: c, machine: m, cgroup_limit_bytes: 1000, cgroup_oom_kills: 1, started_seconds: 9 }
    expect: [{ node: a, new_maxmemory: 600 }, { node: b, new_maxmemory: null }, { node: c, new_maxmemory: null }]
  - name: the same in a container
    given:
      memory:
        - { node: a, peak_bytes: 100, limit_bytes: 0 }
        - { node: b, peak_bytes: 700, limit_bytes: 0 }
        - { node: c, peak_bytes: 100, limit_bytes: 300 }
      pod:
        - { node: a, pod: a, restarts: 1, reason: OOMKilled, memory_limit: 1000 }
        - { node: b, pod: b, restarts: 1, reason: OOMKilled, memory_limit: 1000 }
        - { node: c, pod: c, restarts: 1, reason: OOMKilled, memory_limit: 1000 }
    expect: [{ node: a, new_maxmemory: 600 }, { node: b, new_maxmemory: null }, { node: c, new_maxmemory: null }]
  - name: one server was restarted last week, on a host that once had a kill
    given:
      host: [{ machine: m, oom_kills: 1 }]
      host_process:
        - { node: "h:1", machine: m, started_seconds: 600000 }
        - { node: "h:2", machine: m, started_seconds: 800000 }
    expect: []
