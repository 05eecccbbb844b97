tests:
  - name: the master was started by hand
    given:
      node:
        - { node: "h:1", state: answered, config_file: "", auth_required: 0, uptime_seconds: 9, keys: 0 }
        - { node: "h:2", state: answered, config_file: /etc/redis.conf, auth_required: 1, uptime_seconds: 900 }
      member: [{ node: "h:1", role: master }, { node: "h:2", master: "h:1" }]
    expect: [{ node: "h:1", other: "h:2", how: no_password }]
  - name: all were started with options, or all with files
    given:
      node:
        - { node: "h:1", state: answered, config_file: "" }
        - { node: "h:2", state: answered, config_file: "" }
        - { node: "h:3", state: answered, config_file: /a }
        - { node: "h:4", state: answered, config_file: /b }
      member:
        - { node: "h:1", role: master }
        - { node: "h:2", master: "h:1" }
        - { node: "h:3", role: master }
        - { node: "h:4", master: "h:3" }
    expect: []
  - name: two replicas lack the password of their master, and one of them can't sync
    given:
      node:
        - { node: "h:1", state: answered, config_file: /r.conf, auth_required: 1 }
        - { node: "h:2", state: answered, config_file: "", auth_required: 0 }
        - { node: "h:3", state: answered, config_file: "", auth_required: 0 }
      member: [{ node: "h:1" }, { node: "h:2", master: "h:1" }, { node: "h:3", master: "h:1" }]
      replica_link: [{ node: "h:2", status: up }, { node: "h:3", status: down }]
    expect: [{ node: "h:3", how: no_password }]
  - name: one master restarted with the defaults, one with options, and one is older than its replica
    given:
      node:
        - { node: "h:1", state: answered, config_file: "", auth_required: 0, uptime_seconds: 9 }
        - { node: "i:1", state: answered, config_file: "", auth_required: 0, uptime_seconds: 9 }
        - { node: "j:1", state: answered, config_file: "", auth_required: 0, uptime_seconds: 999 }
        - { node: "h:2", state: answered, config_file: /r.conf, auth_required: 0, uptime_seconds: 900 }
        - { node: "i:2", state: answered, config_file: /r.conf, auth_required: 0, uptime_seconds: 900 }
        - { node: "j:2", state: answered, config_file: /r.conf, auth_required: 0, uptime_seconds: 900 }
      member:
        [{ node: "h:1" }, { node: "i:1" }, { node: "j:1" }, { node: "h:2", master: "h:1" },
         { node: "i:2", master: "i:1" }, { node: "j:2", master: "j:1" }]
      config:
        - { node: "h:1", name: maxmemory, value: "0", origin: live }
        - { node: "h:1", name: appendonly, value: "no", origin: live }
        - { node: "h:1", name: save, value: 3600 1 300 100 60 10000, origin: live }
        - { node: "i:1", name: maxmemory, value: "104857600", origin: live }
        - { node: "i:1", name: appendonly, value: "no", origin: live }
        - { node: "i:1", name: save, value: 3600 1 300 100 60 10000, origin: live }
        - { node: "j:1", name: maxmemory, value: "0", origin: live }
        - { node: "j:1", name: appendonly, value: "no", origin: live }
        - { node: "j:1", name: save, value: 3600 1 300 100 60 10000, origin: live }
    expect: [{ node: "h:1", how: defaults }]
  - name: a Sentinel has attached a replica that was started by hand
    given:
      node:
        - { node: "h:1", state: answered, config_file: /r.conf, auth_required: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, config_file: "", auth_required: 0, uptime_seconds: 30 }
      member: [{ node: "h:1" }, { node: "h:2", master: "h:1" }]
      replica_link: [{ node: "h:2", status: up }]
      command_stat: [{ node: "h:2", command: slaveof, calls: 1 }]
      config:
        - { node: "h:1", name: appendonly, value: "yes", origin: live }
        - { node: "h:2", name: maxmemory, value: "0", origin: live }
        - { node: "h:2", name: appendonly, value: "no", origin: live }
        - { node: "h:2", name: save, value: 3600 1 300 100 60 10000, origin: live }
    expect: [{ node: "h:2", how: defaults }]
