tests:
  - name: a claim beside the data directory, with the default save points
    given: { container: [{ node: "a:1", persists: 0, data_kept: 0, data_path: /data, unused_volume: /srv }] }
    expect: [{ case: beside, path: /data, volume: /srv }]
  - name: nodes.conf, and an AOF
    given:
      container:
        - { node: "a:1", deployment: d, nodes_kept: 0, nodes_path: /data/nodes.conf, data_path: /data }
        - { node: "b:1", deployment: e, persists: 1, data_kept: 0, data_path: /data }
    expect: [{ what: identity, path: /data/nodes.conf }, { what: data, path: /data }]
  - name: a cache, and a node with a volume
    given:
      container:
        - { node: "a:1", persists: 0, data_kept: 0 }
        - { node: "b:1", persists: 1, data_kept: 1, nodes_kept: 1 }
    expect: []
