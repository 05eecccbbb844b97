tests:
  - name: the file was replaced on one of two hosts
    given:
      stopped_server: [{ node: "h:7000", config_file: /r.conf, config_port: 6379 }]
      node: [{ node: "h:7000", port: 7000 }, { node: "i:7000", port: 7000 }]
      config_file:
        - { node: "h:7000", file: /r.conf, cluster_enabled: 0 }
        - { node: "h:7000", file: /r.conf.dpkg-old, cluster_enabled: 1 }
        - { node: "i:7000", file: /r.conf, cluster_enabled: 1 }
    expect: [{ mode: standalone }]
