tests:
  - name: the complaint is from before the replica's upgrade, or from another replica
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      node:
        - { node: "h:1", flavour: valkey, version: 9.1.2, version_num: 90102, rdb_version: 80 }
        - { node: "h:2", flavour: valkey, version: 8.1.8, version_num: 80108, rdb_version: 11 }
      log_event:
        - { node: "h:2", kind: rdb-version-too-new, since_start: 0 }
        - { node: "h:2", kind: master-link-lost, since_start: 1 }
        - { node: "g:2", kind: rdb-version-too-new, since_start: 1 }
    expect: []
  - name: in a pasted log
    given: { reported_fault: [{ node: a, kind: rdb-version-too-new, peer: m }, { node: b, kind: exits }] }
    expect: [{ replica: a }]
