tests:
  - name: a relative directory
    given:
      config_file: [{ node: "h:1", file: /c/redis.conf, cluster_enabled: 1 }]
      config: [{ node: "h:1", name: dir, value: data, origin: /c/redis.conf, file: /c/redis.conf, line: 3 }]
    expect: [{ place: "/c/redis.conf:3" }]
  - name: an absolute one, the shipped one, and none
    given:
      config_file:
        - { node: "h:1", file: /c/1, cluster_enabled: 1, data_folder: /d }
        - { node: "h:2", file: /c/2, cluster_enabled: 1, data_folder: /c }
        - { node: "h:3", file: /c/3, cluster_enabled: 1, data_folder: /c }
      config: [{ node: "h:1", name: dir, value: /d, origin: /c/1 }, { node: "h:2", name: dir, value: ./, origin: /c/2 }]
    expect: []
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
