tests:
  - name: three versions, and a node that is down
    given:
      node:
        - { node: "h:1", flavour: redis, version: 6.2.6, version_num: 60206, uptime_seconds: 900000 }
        - { node: "h:2", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:3", flavour: redis, version: 7.2.4, version_num: 70204, uptime_seconds: 900000 }
        - { node: "h:4", state: refused }
      member: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }, { node: "h:4" }]
    expect: [{ old_node: "h:1", new_node: "h:3", versions: 3 }]
  - name: one node is old, and another restarted with a new id and knows no other node yet
    given:
      bus_node:
        - { node: "h:1", id: a, bus_version: 1, extensions: 1 }
        - { node: "h:1", id: b, bus_version: 1, extensions: 0 }
        - { node: "h:2", id: c, bus_version: 1, extensions: 0 }
    expect: [{ node: "h:2", without_extensions: 1 }]
