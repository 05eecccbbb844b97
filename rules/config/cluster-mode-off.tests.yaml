tests:
  - name: one of three was forgotten
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:3", file: /c/3.conf, cluster_enabled: 0, readable: 1 }
    expect: [{ node: "h:3", enabled: 2 }]
  - name: all are in cluster mode
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 1, readable: 1 }
    expect: []
  - name: servers that have nothing to do with a cluster
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 0, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 0, readable: 1 }
    expect: []
  - name: a file that could not be read may have it
    given:
      config_file:
        - { file: /1, cluster_enabled: 1, readable: 1 }
        - { file: /2, cluster_enabled: 1, readable: 1 }
        - { file: /3, cluster_enabled: 0, readable: 0 }
        - { file: /4, readable: 1, complete: 0 }
    expect: []
  - name: a replica outside of the cluster
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:3", file: /c/3.conf, cluster_enabled: 0, readable: 1 }
      config: [{ node: "h:3", name: replicaof, value: "10.0.0.9 6379", origin: /c/3.conf }]
    expect: []
  - name: a server of another deployment
    given:
      config_file:
        - { node: "h:1", file: /1, cluster_enabled: 1, readable: 1, deployment: one }
        - { node: "h:3", file: /3, cluster_enabled: 0, readable: 1, deployment: two }
    expect: []
  - name: one file was forgotten, beside that of a replica outside of the cluster
    given:
      config_file:
        - { file: /1.conf, cluster_enabled: 1, readable: 1 }
        - { file: /2.conf, cluster_enabled: 1, readable: 1 }
        - { file: /3.conf, cluster_enabled: 1, readable: 1 }
        - { file: /4.conf, cluster_enabled: 0, readable: 1 }
        - { file: /5.conf, cluster_enabled: 0, readable: 1 }
      config:
        - { name: port, value: "7004", origin: /4.conf }
        - { name: replicaof, value: "", origin: /4.conf }
        - { name: replicaof, value: "10.0.0.9 6379", origin: /5.conf }
    expect: [{ file: /4.conf }]
