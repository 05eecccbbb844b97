tests:
  - name: one stopped member waits two minutes, beside other servers and other large values
    given:
      node: [{ node: "h:1", known_nodes: 3 }, { node: "h:2", known_nodes: 3 }]
      config_file: [{ file: /1.conf, cluster_enabled: 1 }, { file: /2.conf, cluster_enabled: 1 }]
      config:
        - { node: "h:1", name: cluster-node-timeout, value: "120000", origin: /1.conf }
        - { node: "h:1", name: maxmemory, value: "1000000000", origin: /1.conf }
    expect: [{ nodes: 1 }]
