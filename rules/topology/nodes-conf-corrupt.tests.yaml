tests:
  - name: cut off after 60 bytes
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/redis.conf, file: /c/nodes.conf, real_path: /c/nodes.conf, state: corrupt,
            problem: "line 1: 3 fields where a node has at least 8", problems: 3 }
    expect: [{ node: "h:9001", file: /c/nodes.conf, problems: 3 }]
  - name: never started
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/redis.conf, file: /c/nodes.conf, real_path: /c/nodes.conf, state: missing }
    expect: []
  - name: a new node
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/redis.conf, file: /c/nodes.conf, real_path: /c/nodes.conf, state: empty }
    expect: []
  - name: in order
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/redis.conf, file: /c/nodes.conf, real_path: /c/nodes.conf, state: ok,
            problems: 0 }
    expect: []
  - name: a running server is writing it
    given:
      nodes_conf: [{ node: "h:1", file: /d/nodes.conf, state: corrupt, age_seconds: 0 }]
      node: [{ node: "h:1", state: answered, uptime_seconds: 60 }]
    expect: []
  - name: stated in pasted text or a log (nodes-conf-corrupt)
    given:
      reported_fault:
        - { node: "h:1", kind: nodes-conf-corrupt, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the source is the newest intact file of the stopped node's own cluster
    given:
      nodes_conf:
        - { node: "h:1", state: corrupt, origin: one, file: a, first_id: A, age_seconds: 0 }
        - { state: ok, file: old, current_epoch: 1 }
        - { state: ok, file: new, current_epoch: 2 }
        - { state: unreadable, file: broken, current_epoch: 3 }
        - { state: ok, file: staging, current_epoch: 9 }
      nodes_conf_member:
        - { file: old, id: A, address: "h:1" }
        - { file: new, id: A, address: "h:1" }
        - { file: new, id: B, address: "h:2" }
        - { file: broken, id: A, address: "h:1" }
        - { file: staging, id: S, address: "h:1" }
      config_file: [{ file: one, host: 127.0.0.1, port: 1 }, { file: two, port: 2 }]
      node: [{ node: "h:1", uptime_seconds: 60, state: refused }, { node: "h:2", uptime_seconds: 60, state: answered }]
    expect: [{ file: a, own_id: A, peer_file: new }]
  - name: with one port, a node is identified by its own line or its address
    given:
      nodes_conf:
        - { state: corrupt, origin: a, file: a, my_id: A }
        - { state: corrupt, origin: b, file: b, first_id: A }
        - { state: corrupt, origin: c, file: c, first_id: A }
        - { state: corrupt, origin: d, file: d }
        - { state: ok, file: p }
      nodes_conf_member:
        - { file: a, id: A }
        - { file: p, id: A, address: "10.0.0.1:1" }
        - { file: p, id: B, address: "10.0.0.2:1" }
        - { file: p, id: C, address: "10.0.0.3:1" }
      config_file: [{ file: b, host: 10.0.0.2, port: 1 }, { file: c, port: 1 }, { file: d, host: 10.0.0.3, port: 1 }]
    expect: [{ file: a, own_id: A }, { file: b, own_id: B }, { file: c, own_id: null }, { file: d, own_id: null }]
  - name: every other member has its own file
    given:
      nodes_conf: [{ state: corrupt, origin: a, file: a, first_id: P }, { state: ok, file: p, my_id: P }]
      nodes_conf_member: [{ file: p, id: A, address: "10.0.0.1:1" }, { file: p, id: P, address: "10.0.0.2:1" }]
      config_file: [{ file: a, host: db.example, port: 1 }]
    expect: [{ own_id: A }]
  - name: two files would get the same node ID
    given:
      nodes_conf:
        - { state: corrupt, origin: a, file: a, first_id: A }
        - { state: corrupt, origin: b, file: b, first_id: A }
        - { state: ok, file: p }
      nodes_conf_member: [{ file: p, id: A, address: "h:1" }]
      config_file: [{ file: a, port: 1 }, { file: b, port: 1 }]
    expect: [{ file: a, own_id: null }, { file: b, own_id: null }]
  - name: a numbered directory is not an address
    given:
      nodes_conf: [{ state: corrupt, origin: a, file: a, first_id: A }, { state: ok, file: p }]
      nodes_conf_member: [{ file: p, id: A, address: "10.0.0.1:1" }]
      config_file: [{ file: a, host: "2", port: 1 }]
    expect: [{ own_id: A }]
  - name: the file of a running node was truncated
    given:
      nodes_conf: [{ node: "h:1", file: /n.conf, state: corrupt, age_seconds: 30 }]
      node: [{ node: "h:1", state: answered, uptime_seconds: 900 }]
    expect: [{ case: running }]
