tests:
  - name: its successor has no replica, and ssh fails for other reasons or elsewhere
    given:
      member: [{ node: "h:1", role: master, slot_count: 0 }]
      node: [{ node: "h:1", state: refused }]
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:4", live_replicas: 0 }]
      collection:
        - { node: "h:1", collector: host, detail: Permission denied }
        - { node: "h:1", collector: connect, detail: Connection refused }
        - { node: "h:2", collector: host, detail: Connection refused }
    expect: [{ successor: "h:4", hint: none }]
  - name: ssh is refused, too
    given:
      member: [{ node: "h:1", role: master, slot_count: 0 }]
      node: [{ node: "h:1", state: refused }]
      collection: [{ node: "h:1", collector: host, detail: "port 22: Connection refused" }]
    expect: [{ hint: no_ssh }]
  - name: SSH is not mentioned if another member responds on the host
    given:
      member: [{ node: "a:1", role: master, slot_count: 1 }, { node: "b:1", role: master, slot_count: 1 }]
      node:
        - { node: "a:1", host: a, state: refused }
        - { node: "a:2", host: a, state: answered }
        - { node: "b:1", host: b, state: refused }
      collection:
        - { node: "a:1", collector: host, detail: Connection refused }
        - { node: "b:1", collector: host, detail: Connection refused }
    expect: [{ node: "a:1", hint: none }, { node: "b:1", hint: no_ssh }]
  - name: a cluster check misses a node and some slots, and another check only a node
    given:
      reported_fault:
        - { node: "h:1", kind: slots-uncovered, source: a }
        - { node: "h:2", kind: node-unreachable, source: a }
        - { node: "h:3", kind: node-unreachable, source: b }
    expect: [{ case: missed_by_check, node: "h:2", reporter: "h:1" }, { case: suspected, node: "h:3" }]
