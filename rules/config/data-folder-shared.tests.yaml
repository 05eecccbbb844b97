tests:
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
