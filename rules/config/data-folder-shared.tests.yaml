tests:
  - name: one dir for two
    given:
      config_file:
        - { node: "h:1", file: /c/1, host: h, cluster_enabled: 1, data_folder: /d }
        - { node: "h:2", file: /c/2, host: h, cluster_enabled: 1, data_folder: /d }
      config: [{ node: "h:2", name: dir, origin: /c/2 }]
    expect: [{ node: "h:1", other: "h:2", folder: /d }]
  - name: a directory for each, and one path on two hosts
    given:
      config_file:
        - { node: "h:1", file: /c/1, host: h, cluster_enabled: 1, data_folder: /d/1 }
        - { node: "h:2", file: /c/2, host: h, cluster_enabled: 1, data_folder: /d/2 }
        - { node: "g:9001", file: /c/3, host: g, cluster_enabled: 1, data_folder: /d/1 }
      config: [{ node: "h:1", name: dir, origin: /c/1 }, { node: "g:9001", name: dir, origin: /c/3 }]
    expect: []
  - name: files side by side that name no directory
    given:
      config_file:
        - { node: "h:1", file: /c/1, host: h, cluster_enabled: 1, data_folder: /c }
        - { node: "h:2", file: /c/2, host: h, cluster_enabled: 1, data_folder: /c }
    expect: []
  - name: a nodes.conf for each; another deployment, and a relative dir
    given:
      config_file:
        - { file: /1, host: h, cluster_enabled: 1, data_folder: /d, nodes_file: a }
        - { file: /2, host: h, cluster_enabled: 1, data_folder: /d, nodes_file: b }
        - { file: /3, host: h, cluster_enabled: 1, data_folder: /d, deployment: two, folder_assumed: 1 }
        - { file: /4, host: h, cluster_enabled: 1, data_folder: /d, deployment: two, folder_assumed: 1 }
      config: [{ name: dir, value: /d, origin: /1 }, { name: dir, value: ., origin: /3 }]
    expect: []
  - name: two nodes name no directory, and two single servers name the one that the files are in
    given:
      config_file:
        - { file: /c/1, host: h, cluster_enabled: 0, data_folder: /c }
        - { file: /c/2, host: h, cluster_enabled: 1, data_folder: /c }
        - { file: /c/3, host: h, cluster_enabled: 1, data_folder: /c }
        - { file: /c/4, host: h, cluster_enabled: 0, data_folder: /c }
      config:
        - { name: dir, value: /c, origin: /c/1 }
        - { name: port, value: "7002", origin: /c/2 }
        - { name: dir, value: /c, origin: /c/4 }
    expect: []
