tests:
  - name: set while running, never written
    given:
      config_difference:
        - { node: "h:1", name: maxmemory, running: "100", written: "0", file: /c/redis.conf, secret: 0,
            lost_on_restart: 1 }
        - { node: "h:1", name: appendonly, running: "no", written: "yes", file: /c/redis.conf, line: 5, secret: 0,
            lost_on_restart: 1 }
      runs_from: [{ node: "h:1", file: /c/redis.conf, origin: /c/redis.conf }]
    expect: [{ node: "h:1", settings: 2, names: "appendonly, maxmemory", running: "appendonly no, maxmemory 100" }]
  - name: a password is another finding
    given:
      config_difference: [{ node: "h:1", name: requirepass, secret: 1, lost_on_restart: 1 }]
      runs_from: [{ node: "h:1", file: /c/redis.conf, origin: /c/redis.conf }]
    expect: []
  - name: one of two nodes has a changed setting
    given:
      config_difference: [{ node: "h:2", name: hz, running: "50", written: "10", secret: 0 }]
      runs_from: [{ node: "h:1", file: /1.conf }, { node: "h:2", file: /2.conf }]
    expect: [{ settings: 1, file: /2.conf }]
  - name: the port is a command-line option, so the file may be shared
    given:
      config_difference: [{ node: "h:1", name: port, running: "9001", written: "6379", secret: 0 }]
      runs_from: [{ node: "h:1", file: /base.conf }]
    expect: [{ other_port: 1, is_new: 0 }]
