tests:
  - name: an upgrade has put the shipped file in its place
    given:
      stopped_server:
        - { node: "h:7000", machine: db1, config_file: /etc/redis.conf, config_port: 6379, unit: redis.service }
      node: [{ node: "h:7000", port: 7000 }]
      config_file: [{ node: "h:7000", file: /etc/redis.conf, cluster_enabled: 0, age_seconds: 60 }]
      log_event: [{ node: "h:7000", kind: started, age_seconds: 9000 }]
    expect: [{ node: "h:7000", port: 6379, mode: standalone, case: changed }]
  - name: a shared file is older than the server, which had its port as an option
    given:
      stopped_server: [{ node: "h:7000", machine: db1, config_file: /etc/base.conf, config_port: 6379 }]
      node: [{ node: "h:7000", port: 7000 }]
      config_file: [{ node: "h:7000", file: /etc/base.conf, cluster_enabled: 1, age_seconds: 600 }]
      log_event: [{ node: "h:7000", kind: started, age_seconds: 590 }]
    expect: [{ node: "h:7000", case: null }]
  - name: a drop-in
    given:
      stopped_server:
        - { node: "h:7000", machine: db1, config_file: /etc/cache.conf, config_port: 6379,
            drop_in: /etc/systemd/system/redis.service.d/x.conf }
      node: [{ node: "h:7000", port: 7000 }]
    expect: [{ node: "h:7000", how: drop_in }]
  - name: it has its port, or nobody knows
    given:
      stopped_server:
        - { node: "h:7000", machine: db1, config_file: /etc/redis.conf, config_port: 7000 }
        - { node: "i:7000", machine: db2 }
      node: [{ node: "h:7000", port: 7000 }, { node: "i:7000", port: 7000 }]
    expect: []
  - name: the file was replaced on one of two hosts
    given:
      stopped_server: [{ node: "h:7000", config_file: /r.conf, config_port: 6379 }]
      node: [{ node: "h:7000", port: 7000 }, { node: "i:7000", port: 7000 }]
      config_file:
        - { node: "h:7000", file: /r.conf, cluster_enabled: 0 }
        - { node: "h:7000", file: /r.conf.dpkg-old, cluster_enabled: 1 }
        - { node: "i:7000", file: /r.conf, cluster_enabled: 1 }
    expect: [{ mode: standalone }]
