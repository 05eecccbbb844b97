tests:
  - name: the node is stopped, and only one other file is fit to rebuild it from
    given:
      nodes_conf:
        - { node: "h:1", state: corrupt, known_nodes: 6, origin: one, file: a, real_path: a, age_seconds: 0 }
        - { state: ok, known_nodes: 6, file: b, real_path: a }
        - { state: unreadable, known_nodes: 6, file: c, real_path: c }
        - { state: ok, known_nodes: 1, file: d, real_path: d }
        - { state: ok, known_nodes: 6, file: e, real_path: e }
      config_file: [{ file: one, port: 1 }, { file: two, port: 2 }]
      node: [{ node: "h:1", uptime_seconds: 60, state: refused }, { node: "h:2", uptime_seconds: 60, state: answered }]
    expect: [{ file: a, port: 1, peer_file: e }]
