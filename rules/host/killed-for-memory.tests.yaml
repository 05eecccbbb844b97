tests:
  - name: a restart on a machine without kills, while another machine had one
    given:
      host: [{ machine: m, oom_kills: 0, uptime_seconds: 900000 }, { machine: n, oom_kills: 1, uptime_seconds: 900000 }]
      host_process:
        - { node: "h:1", machine: m, started_seconds: 600 }
        - { node: "h:2", machine: m, started_seconds: 800000 }
    expect: []
