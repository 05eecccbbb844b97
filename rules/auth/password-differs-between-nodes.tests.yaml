tests:
  - name: a replica outside of a cluster got another password at runtime, and both files still have the old one
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica }]
      node: [{ node: "h:1", state: answered, cluster_enabled: 0 }, { node: "h:2", state: answered, cluster_enabled: 0 }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1, origin: /1.conf }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 3 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 1, origin: /2.conf }
        - { node: "h:2", name: masterauth, is_set: 1, value_no: 2, origin: /2.conf }
      acl_user: [{ node: "h:2", origin: /2.conf, user: default, password_no: 3 }]
    expect: [{ node: "h:2", case: null }]
  - name: the password was changed at runtime, and the file is right
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica }]
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 1, origin: /2.conf }
      acl_user:
        - { node: "h:2", origin: live, user: default, password_no: 2 }
        - { node: "h:2", origin: /2.conf, user: default, password_no: 1 }
        - { node: "h:2", origin: /2.conf, user: app, password_no: 2 }
    expect: [{ node: "h:2", case: null }]
  - name: the password is that of the Sentinel, and no server accepts it
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }]
      node: [{ node: "h:1", state: wrong_password }, { node: "s:26379", state: answered, auth_required: 1 }]
    expect: []
