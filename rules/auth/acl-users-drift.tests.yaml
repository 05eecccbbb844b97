tests:
  - name: a master and its replica outside of a cluster differ
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 2, cluster_enabled: 0 }
        - { node: "h:2", state: answered, known_nodes: 2, cluster_enabled: 0 }
      member: [{ node: "h:1", role: master }, { node: "h:2", role: replica }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }, { node: "h:2", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:1", origin: live, user: app, rules_no: 1 }]
    expect: [{ node: "h:2", how: missing }]
