tests:
  - name: one of six
    given:
      node:
        - { node: "h:9001", uptime_seconds: 600 }
        - { node: "h:9002", uptime_seconds: 900000 }
        - { node: "h:9003", uptime_seconds: 900000 }
        - { node: "h:9004", uptime_seconds: 900000 }
        - { node: "h:9005", uptime_seconds: 900000 }
        - { node: "h:9006", uptime_seconds: 900000 }
    expect: [{ node: "h:9001", uptime_seconds: 600, typical_seconds: 900000 }]
  - name: a rolling restart, or a new cluster
    given:
      node:
        - { node: "h:9001", uptime_seconds: 600 }
        - { node: "h:9002", uptime_seconds: 900 }
        - { node: "h:9003", uptime_seconds: 900000 }
        - { node: "h:9004", uptime_seconds: 900000 }
        - { node: "h:9005", uptime_seconds: 900000 }
        - { node: "h:9006", state: refused }
    expect: []
  - name: all were started recently
    given:
      node:
        - { node: "h:9001", uptime_seconds: 600 }
        - { node: "h:9002", uptime_seconds: 900 }
        - { node: "h:9003", uptime_seconds: 900 }
    expect: []
  - name: the whole cluster was set up two hours ago, and one node was added later
    given:
      node:
        - { node: "h:1", uptime_seconds: 600 }
        - { node: "h:2", uptime_seconds: 7200 }
        - { node: "h:3", uptime_seconds: 7200 }
        - { node: "h:4", uptime_seconds: 7200 }
    expect: []
  - name: a master was back before its replica asked for votes
    given:
      complaint: [{ symptom: no-failover }]
      node: [{ node: "h:1", uptime_seconds: 9 }, { node: "h:2", uptime_seconds: 90 }]
      takeover: [{ master: "h:1", replica: "h:2", eligible: 1 }]
      cluster_info: [{ node: "h:2" }]
      bus_link: [{ observer: "h:2", age_ms: 80000 }]
    expect: [{ case: recent, start: lately }, { start: without_failover, severity: warning }]
  - name: a master started without keys, and a replica from its AOF
    given:
      complaint: [{ symptom: data-lost }]
      node: [{ node: "h:1", uptime_seconds: 9, role: master }, { node: "h:2", uptime_seconds: 9, role: replica }]
      persistence: [{ node: "h:1", aof_enabled: 0, loaded_keys: 0 }, { node: "h:2", aof_enabled: 1 }]
    expect: [{ start: empty }, { start: from_aof }]
