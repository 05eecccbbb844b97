tests:
  - name: the Sentinel to reset lists this replica and reaches its master
    given:
      node: [{ node: "h:2", state: refused, cluster_enabled: 0 }]
      member: [{ node: "h:2", role: replica }]
      sentinel_replica:
        - { node: "s:2", name: main, replica: "h:2" }
        - { node: "s:3", name: main, replica: "h:2" }
        - { node: "s:1", name: main, replica: "h:3" }
      sentinel_master:
        - { node: "s:1", name: main, down: 0 }
        - { node: "s:2", name: main, down: 1 }
        - { node: "s:3", name: main, down: 0 }
        - { node: "s:3", name: cache, down: 0 }
    expect: [{ case: replication, sentinel: "s:3", name: main }]
