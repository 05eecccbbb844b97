tests:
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
