tests:
  - name: a single server has a relative directory, and a node on another host with the same file name does not
    given:
      config_file:
        - { node: "h:1", file: /r.conf, cluster_enabled: 0 }
        - { node: "i:1", file: /r.conf, cluster_enabled: 1 }
      config:
        - { node: "h:1", name: dir, value: data, origin: /r.conf }
        - { node: "i:1", name: dir, value: /data, origin: /r.conf }
        - { node: "i:1", name: dbfilename, value: dump.rdb, origin: /r.conf }
    expect: []
