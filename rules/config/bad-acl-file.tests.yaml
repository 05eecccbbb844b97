tests:
  - name: an upgrade within Valkey 9.1, and ACL errors of an earlier start or of another node
    given:
      config_problem: [{ node: "h:1", file: /c/users.acl, line: 1, kind: young-acl-rule, text: x }]
      upgrade: [{ flavour: valkey, version_num: 90102, name: Valkey 9.1.2 }]
      log_event:
        - { node: "h:1", kind: acl-error, since_start: 0 }
        - { node: "h:1", kind: started, since_start: 1 }
        - { node: "h:2", kind: acl-error, since_start: 1 }
    expect: []
