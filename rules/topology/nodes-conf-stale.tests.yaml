tests:
  - name: deleted under a running node
    given:
      nodes_conf: [{ node: "h:9001", file: /d/nodes.conf, state: missing }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6, config_file: /c }]
      node_view: [{ node_view: 1, subject_id: a, role: master, slots: "0-5460", own: 1 }]
    expect: [{ node: "h:9001", what: missing }]
  - name: nobody knows what the file is called
    given:
      nodes_conf: [{ node: "h:9001", file: /d/nodes.conf, state: missing }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6, config_file: "" }]
      node_view: [{ node_view: 1, subject_id: a, role: master, slots: "0-5460", own: 1 }]
    expect: []
  - name: slots are being moved, and the file follows
    given:
      nodes_conf: [{ node: "h:9001", file: /d/1, state: ok, my_id: a, known_nodes: 6, age_seconds: 0 }]
      nodes_conf_member: [{ node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, slots: "20-5460" }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      node_view: [{ node_view: 1, subject_id: a, role: master, slots: "10-5460", own: 1 }]
    expect: []
  - name: other slots, another id
    given:
      nodes_conf:
        - { node: "h:9001", file: /d/1, state: ok, my_id: a, known_nodes: 6 }
        - { node: "h:9002", file: /d/2, state: ok, my_id: x, known_nodes: 6 }
      nodes_conf_member:
        - { node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, slots: "0-100" }
        - { node: "h:9002", file: /d/2, id: x, is_self: 1, role: master, slots: 5461-10922 }
      node:
        - { node: "h:9001", id: a, state: answered, known_nodes: 6 }
        - { node: "h:9002", id: b, state: answered, known_nodes: 6 }
      node_view:
        - { node_view: 1, subject_id: a, role: master, slots: "0-5460", own: 1 }
        - { node_view: 2, subject_id: b, role: master, slots: 5461-10922, own: 1 }
    expect: [{ node: "h:9001", what: slots }, { node: "h:9002", what: other_id }]
  - name: they agree
    given:
      nodes_conf: [{ node: "h:9001", file: /d/1, state: ok, my_id: a, known_nodes: 6 }]
      nodes_conf_member: [{ node: "h:9001", file: /d/1, id: a, is_self: 1, role: replica, master_id: m, slots: "" }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      node_view: [{ node_view: 1, subject_id: a, role: replica, master_id: m, slots: "", own: 1 }]
    expect: []
  - name: it was written before the node met the others
    given:
      nodes_conf: [{ node: "h:9001", file: /d/1, state: ok, my_id: a, known_nodes: 1 }]
      nodes_conf_member: [{ node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, slots: "0-1" }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      node_view: [{ node_view: 1, subject_id: a, role: master, slots: "0-1", own: 1 }]
    expect: [{ node: "h:9001", what: members, written_nodes: 1 }]
  - name: somebody is being met just now, or is known from gossip only
    given:
      nodes_conf: [{ node: "h:9001", file: /d/1, state: ok, my_id: a, known_nodes: 5 }]
      nodes_conf_member: [{ node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, slots: "0-1" }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      node_view:
        - { node_view: 1, subject_id: a, role: master, slots: "0-1", own: 1 }
        - { node_view: 2, subject_id: z, role: master, slots: "", own: 0 }
    expect: []
  - name: a node that was never started
    given:
      nodes_conf: [{ node: "h:9001", file: /d/nodes.conf, state: missing }]
    expect: []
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
