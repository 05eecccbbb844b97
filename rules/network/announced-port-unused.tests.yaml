tests:
  - name: a cluster node announces its internal port with the address of the host
    given:
      configured_address: [{ node: a, file: /a, purpose: announced, address: "h:1", target: "h:2", is_dangling: 1 }]
      config_file: [{ file: /a, cluster_enabled: 1 }, { file: /b, cluster_enabled: 0 }]
    expect: [{ node: a, setting: cluster-announce-port, port: 2 }]
  - name: the published port, and the address of a master
    given:
      configured_address:
        - { node: a, file: /a, purpose: announced, is_dangling: 0 }
        - { node: a, file: /a, purpose: replicaof, is_dangling: 1 }
      config_file: [{ file: /a }]
    expect: []
