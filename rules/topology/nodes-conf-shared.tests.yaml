tests:
  - name: one data directory for two
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/9001.conf, file: /data/nodes.conf, real_path: /data/nodes.conf }
        - { node: "h:9002", origin: /c/9002.conf, file: /link/nodes.conf, real_path: /data/nodes.conf }
      config_file: [{ node: "h:9001", file: /c/9001.conf, host: h }, { node: "h:9002", file: /c/9002.conf, host: h }]
    expect: [{ node: "h:9001", other: "h:9002", real_path: /data/nodes.conf, other_file: /link/nodes.conf }]
  - name: directories of their own
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/1/redis.conf, file: /c/1/nodes.conf, real_path: /c/1/nodes.conf }
        - { node: "h:9002", origin: /c/2/redis.conf, file: /c/2/nodes.conf, real_path: /c/2/nodes.conf }
      config_file:
        - { node: "h:9001", file: /c/1/redis.conf, host: h }
        - { node: "h:9002", file: /c/2/redis.conf, host: h }
    expect: []
  - name: one path on two hosts
    given:
      nodes_conf:
        - { node: "g:7000", origin: /c/g.conf, file: /data/nodes.conf, real_path: /data/nodes.conf }
        - { node: "h:7000", origin: /c/h.conf, file: /data/nodes.conf, real_path: /data/nodes.conf }
      config_file: [{ node: "g:7000", file: /c/g.conf, host: g }, { node: "h:7000", file: /c/h.conf, host: h }]
    expect: []
  - name: one volume for two containers, and for a third of another deployment
    given:
      config_file:
        - { file: /1, host: a, in_container: 1 }
        - { file: /2, host: b, in_container: 1 }
        - { file: /3, host: c, in_container: 1, deployment: two }
      nodes_conf: [{ origin: /1, real_path: v }, { origin: /2, real_path: v }, { origin: /3, real_path: v }]
    expect: [{ case: volume, origin: /1, other_origin: /2 }]
  - name: files next to each other, and nothing says where they are started
    given:
      config_file:
        - { file: /1, host: h, folder: /, folder_assumed: 1 }
        - { file: /2, host: h, folder: /, folder_assumed: 1 }
      nodes_conf: [{ origin: /1, real_path: /n }, { origin: /2, real_path: /n }]
    expect: [{ assumption: same_directory }]
  - name: a setting is known only at startup
    given:
      config_file:
        - { file: /1, host: h, deployment: d, complete: 0 }
        - { file: /2, host: h, deployment: d, complete: 0 }
      nodes_conf: [{ origin: /1, real_path: /n }, { origin: /2, real_path: /n }]
    expect: []
