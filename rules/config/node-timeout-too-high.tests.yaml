tests:
  - name: two of three nodes wait two minutes
    given:
      config:
        - { node: "h:1", name: cluster-node-timeout, value: "120000", origin: live }
        - { node: "h:2", name: cluster-node-timeout, value: "120000", origin: live }
        - { node: "h:3", name: cluster-node-timeout, value: "15000", origin: live }
    expect: [{ node: "h:1", nodes: 2, timeout_ms: 120000 }]
  - name: the file of a node that does not run
    given:
      config_file: [{ node: "h:1", file: /1.conf, cluster_enabled: 1 }]
      config: [{ node: "h:1", name: cluster-node-timeout, value: "120000", origin: /1.conf }]
    expect: [{ node: "h:1", timeout_ms: 120000 }]
  - name: a minute; a node alone; the file of one that runs otherwise; no cluster
    given:
      node: [{ node: "h:2", known_nodes: 1 }]
      config_file: [{ node: "h:4", file: /4.conf, cluster_enabled: 0 }]
      config:
        - { node: "h:1", name: cluster-node-timeout, value: "60000", origin: live }
        - { node: "h:2", name: cluster-node-timeout, value: "90000", origin: live }
        - { node: "h:3", name: cluster-node-timeout, value: "90000", origin: /3.conf, shadowed: 1 }
        - { node: "h:4", name: cluster-node-timeout, value: "90000", origin: /4.conf }
    expect: []
  - name: one stopped member waits two minutes, beside other servers and other large values
    given:
      node: [{ node: "h:1", known_nodes: 3 }, { node: "h:2", known_nodes: 3 }]
      config_file: [{ file: /1.conf, cluster_enabled: 1 }, { file: /2.conf, cluster_enabled: 1 }]
      config:
        - { node: "h:1", name: cluster-node-timeout, value: "120000", origin: /1.conf }
        - { node: "h:1", name: maxmemory, value: "1000000000", origin: /1.conf }
    expect: [{ nodes: 1 }]
