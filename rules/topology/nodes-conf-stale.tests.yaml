tests:
  - name: a node is loading, and only another one tells the name of its file
    given:
      nodes_conf: [{ node: "h:1", file: a, state: missing }, { node: "h:2", file: a, state: missing }]
      node:
        - { node: "h:1", config_file: "", id: a, state: answered }
        - { node: "h:2", config_file: "", id: b, state: loading }
      node_view: [{ own: 1, subject_id: a }, { own: 1, subject_id: b }]
      config: [{ node: "h:1", name: dir }, { node: "h:2", name: cluster-config-file }]
    expect: []
  - name: an old copy of the file lies beside the one in use
    given:
      nodes_conf: [{ node: "h:1", file: a, state: ok, my_id: a }]
      node: [{ node: "h:1", id: a, state: answered }]
      node_view: [{ subject_id: a, own: 1, role: master }]
      nodes_conf_member:
        - { node: "h:1", is_self: 1, file: a, role: master }
        - { node: "h:1", is_self: 1, file: old, role: replica }
    expect: []
