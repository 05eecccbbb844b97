tests:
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
