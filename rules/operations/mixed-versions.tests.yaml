tests:
  - name: half upgraded, a week ago
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:2", flavour: redis, version: 7.2.4, version_num: 70204, uptime_seconds: 600000 }
        - { node: "h:3", flavour: redis, version: 7.2.4, version_num: 70204, uptime_seconds: 600000 }
      member: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: [{ old_version: redis 7.0.15, new_version: redis 7.2.4, new_nodes: 2, versions: 2 }]
  - name: Redis and Valkey of one number
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.2.5, version_num: 70205, uptime_seconds: 900000 }
        - { node: "h:2", flavour: valkey, version: 7.2.5, version_num: 70205, uptime_seconds: 600000 }
      member: [{ node: "h:1" }, { node: "h:2" }]
    expect: [{ old_version: redis 7.2.5, new_version: valkey 7.2.5, upgrade_to: valkey-7.2.5 }]
  - name: a rolling upgrade is under way
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:2", flavour: redis, version: 7.2.4, version_num: 70204, uptime_seconds: 600 }
      member: [{ node: "h:1" }, { node: "h:2" }]
    expect: []
  - name: all the same, or unknown
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:2", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:3", state: refused }
      member: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: []
  - name: six of 7.2, one of 6.2
    given:
      bus_node:
        - { node: "10.0.0.1:7001", bus_version: 1, extensions: 1, last_frame: 9 }
        - { node: "10.0.0.2:7001", bus_version: 1, extensions: 0, last_frame: 8 }
    expect: [{ with_extensions: 1, without_extensions: 1, node: "10.0.0.2:7001", case: capture }]
  - name: all alike
    given:
      bus_node:
        - { node: "10.0.0.1:7001", bus_version: 1, extensions: 0, last_frame: 9 }
        - { node: "10.0.0.2:7001", bus_version: 1, extensions: 0, last_frame: 8 }
        - { node: "10.0.0.3:7001", bus_version: 0, extensions: 1, last_frame: 8 }
    expect: []
  - name: all with extensions
    given:
      bus_node:
        - { node: "10.0.0.1:7001", bus_version: 1, extensions: 1, last_frame: 9 }
        - { node: "10.0.0.2:7001", bus_version: 0, extensions: 0, last_frame: 9 }
    expect: []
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
  - name: two patch releases of one series
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.2.10, version_num: 70210, uptime_seconds: 900000 }
        - { node: "h:2", flavour: redis, version: 7.2.11, version_num: 70211, uptime_seconds: 900000 }
      member: [{ node: "h:1" }, { node: "h:2" }]
    expect: []
