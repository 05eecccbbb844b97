tests:
  - name: one of three nodes has other rules
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 3 }
        - { node: "h:2", state: answered, known_nodes: 3 }
        - { node: "h:3", state: answered, known_nodes: 3 }
      collection:
        - { node: "h:1", collector: ACL LIST, status: ok }
        - { node: "h:2", collector: ACL LIST, status: ok }
        - { node: "h:3", collector: ACL LIST, status: ok }
      acl_user:
        - { node: "h:1", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:2", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:3", origin: live, user: app, rules_no: 2, passwords: 1 }
        - { node: "h:3", origin: /etc/users.acl, user: app, rules_no: 1, passwords: 1 }
    expect: [{ node: "h:3", user: app, how: different, nodes: 2 }]
  - name: one node lacks the user, one user is on one node only
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 3 }
        - { node: "h:2", state: answered, known_nodes: 3 }
        - { node: "h:3", state: answered, known_nodes: 3 }
      collection:
        - { node: "h:1", collector: ACL LIST, status: ok }
        - { node: "h:2", collector: ACL LIST, status: ok }
        - { node: "h:3", collector: ACL LIST, status: ok }
      acl_user:
        - { node: "h:1", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:2", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:1", origin: live, user: tmp, rules_no: 3, passwords: 1 }
    expect: [{ node: "h:3", user: app, how: missing }, { node: "h:1", user: tmp, how: extra }]
  - name: the default users differ by their password
    given:
      node: [{ node: "h:1", state: answered, known_nodes: 2 }, { node: "h:2", state: answered, known_nodes: 2 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }, { node: "h:2", collector: ACL LIST, status: ok }]
      acl_user:
        - { node: "h:1", origin: live, user: default, rules_no: 1, passwords: 1 }
        - { node: "h:2", origin: live, user: default, rules_no: 2, passwords: 0 }
    expect: []
  - name: the default user has two passwords on one node
    given:
      node: [{ node: "h:1", state: answered, known_nodes: 2 }, { node: "h:2", state: answered, known_nodes: 2 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }, { node: "h:2", collector: ACL LIST, status: ok }]
      acl_user:
        - { node: "h:1", origin: live, user: default, rules_no: 1, passwords: 2 }
        - { node: "h:2", origin: live, user: default, rules_no: 2, passwords: 1 }
    expect: [{ node: "h:1", user: default, how: different }]
  - name: all alike, a node that could not be asked, a node that is not a member yet
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 3 }
        - { node: "h:2", state: answered, known_nodes: 3 }
        - { node: "h:3", state: answered, known_nodes: 3 }
        - { node: "h:4", state: refused, known_nodes: 3 }
        - { node: "h:9", state: answered, known_nodes: 1 }
      collection:
        - { node: "h:1", collector: ACL LIST, status: ok }
        - { node: "h:2", collector: ACL LIST, status: ok }
        - { node: "h:3", collector: ACL LIST, status: denied }
        - { node: "h:3", collector: ACL LOG, status: ok }
        - { node: "h:4", collector: ACL LIST, status: ok }
        - { node: "h:9", collector: ACL LIST, status: ok }
      acl_user:
        - { node: "h:1", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:2", origin: live, user: app, rules_no: 1, passwords: 1 }
    expect: []
  - name: two groups of servers outside of clusters
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 2, cluster_enabled: 0 }
        - { node: "i:1", state: answered, known_nodes: 2, cluster_enabled: 0 }
      member: [{ node: "h:1", role: master }, { node: "i:1", role: master }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }, { node: "i:1", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:1", origin: live, user: app, rules_no: 1 }]
    expect: []
  - name: the first node has got the new password as well
    given:
      node: [{ node: "h:1", state: answered, known_nodes: 2 }, { node: "h:2", state: answered, known_nodes: 2 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }, { node: "h:2", collector: ACL LIST, status: ok }]
      acl_user:
        - { node: "h:1", origin: live, user: app, rules_no: 1, passwords: 2, is_on: 1, commands: +@all, keys: "~*",
            channels: "" }
        - { node: "h:2", origin: live, user: app, rules_no: 2, passwords: 1, is_on: 1, commands: +@all, keys: "~*",
            channels: "" }
    expect: [{ case: rotating, holder: "h:1" }]
  - name: the password differs
    given:
      collection:
        - { node: "h:1", collector: ACL LIST, status: ok }
        - { node: "h:2", collector: ACL LIST, status: ok }
      node: [{ node: "h:1", state: answered, known_nodes: 2 }, { node: "h:2", state: answered, known_nodes: 2 }]
      acl_user:
        - { node: "h:1", user: a, origin: live, rules_no: 1, passwords: 1, password_no: 1 }
        - { node: "h:2", user: a, origin: live, rules_no: 2, passwords: 1, password_no: 2 }
    expect: [{ case: password, node: "h:1" }]
  - name: the default user has other databases on one server, and a Sentinel has its own users
    given:
      collection:
        - { node: a, collector: ACL LIST, status: ok }
        - { node: b, collector: ACL LIST, status: ok }
        - { node: s, collector: ACL LIST, status: ok }
      node:
        - { node: a, state: answered, known_nodes: 2 }
        - { node: b, state: answered, known_nodes: 2 }
        - { node: s, state: answered, known_nodes: 2, role: sentinel }
      acl_user:
        - { node: a, user: default, origin: live, rules_no: 1, is_on: 1, commands: +@all, keys: "~*", databases: db=1 }
        - { node: b, user: default, origin: live, rules_no: 2, is_on: 1, commands: +@all, keys: "~*" }
        - { node: s, user: peer, origin: live, rules_no: 3 }
    expect: [{ node: a, user: default, how: different }]
  - name: a master and its replica outside of a cluster differ
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 2, cluster_enabled: 0 }
        - { node: "h:2", state: answered, known_nodes: 2, cluster_enabled: 0 }
      member: [{ node: "h:1", role: master }, { node: "h:2", role: replica, master: "h:1" }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }, { node: "h:2", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:1", origin: live, user: app, rules_no: 1 }]
    expect: [{ node: "h:2", how: missing, severity: null }]
  - name: a cluster node lacks the user of a connected client
    given:
      node: [{ node: a, state: answered, known_nodes: 2 }, { node: b, state: answered, known_nodes: 2 }]
      collection: [{ node: a, collector: ACL LIST, status: ok }, { node: b, collector: ACL LIST, status: ok }]
      acl_user: [{ node: a, origin: live, user: app, rules_no: 1 }]
      client: [{ node: a, user: app }]
    expect: [{ node: b, how: missing, severity: error }]
  - name: during an upgrade, Redis 6 lists the same user in another notation
    given:
      node:
        - { node: a, state: answered, known_nodes: 2, version_num: 60206 }
        - { node: b, state: answered, known_nodes: 2, version_num: 70211 }
      collection: [{ node: a, collector: ACL LIST, status: ok }, { node: b, collector: ACL LIST, status: ok }]
      acl_user:
        - { node: a, origin: live, user: app, rules_no: 1, is_on: 1, keys: "~*", commands: "+@all -@admin -keys" }
        - { node: b, origin: live, user: app, rules_no: 2, is_on: 1, keys: "~*", commands: "+@all -@dangerous" }
    expect: []
