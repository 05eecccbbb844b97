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
