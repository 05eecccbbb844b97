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
  - name: two replicas were started with options, and one of them can't sync
    given:
      node:
        - { node: "h:1", state: answered, config_file: /r.conf }
        - { node: "h:2", state: answered, config_file: "" }
        - { node: "h:3", state: answered, config_file: "" }
      member: [{ node: "h:1" }, { node: "h:2", master: "h:1" }, { node: "h:3", master: "h:1" }]
      replica_link: [{ node: "h:2", status: up }, { node: "h:3", status: down }]
    expect: [{ node: "h:3", how: defaults }]
