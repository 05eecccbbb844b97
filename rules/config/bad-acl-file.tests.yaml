tests:
  - name: a comment
    given:
      config_problem:
        - { node: "h:1", origin: /c/users.acl, file: /c/users.acl, line: 2, kind: bad-acl-line,
            text: "neither 'user NAME RULES' nor blank" }
    expect: [{ file: /c/users.acl, line: 2 }]
  - name: another problem
    given: { config_problem: [{ node: "h:1", origin: /c, file: /c, line: 2, kind: unknown-directive, text: x }] }
    expect: []
  - name: a file that Valkey 9.1.0 wrote, and a server of 9.0
    given:
      config_problem: [{ node: "h:1", file: /c/users.acl, line: 1, kind: young-acl-rule, text: x }]
      node: [{ node: "h:2", flavour: valkey, version_num: 90000 }]
    expect: [{ file: /c/users.acl }]
  - name: all servers know it
    given:
      config_problem: [{ node: "h:1", file: /c/users.acl, line: 1, kind: young-acl-rule, text: x }]
      node: [{ node: "h:2", flavour: valkey, version_num: 90102 }]
    expect: []
  - name: during a rollback, only the file of the old server is invalid
    given:
      config_problem:
        - { node: "h:1", file: /1/users.acl, line: 1, kind: young-acl-rule, text: x }
        - { node: "h:2", file: /2/users.acl, line: 1, kind: young-acl-rule, text: x }
      node: [{ node: "h:1", flavour: valkey, version_num: 90100 }, { node: "h:2", flavour: valkey, version_num: 90003 }]
      upgrade: [{ flavour: valkey, version_num: 90003 }]
    expect: [{ file: /2/users.acl }]
  - name: an upgrade within Valkey 9.1, and ACL errors of an earlier start or of another node
    given:
      config_problem: [{ node: "h:1", file: /c/users.acl, line: 1, kind: young-acl-rule, text: x }]
      upgrade: [{ flavour: valkey, version_num: 90102, name: Valkey 9.1.2 }]
      log_event:
        - { node: "h:1", kind: acl-error, since_start: 0 }
        - { node: "h:1", kind: started, since_start: 1 }
        - { node: "h:2", kind: acl-error, since_start: 1 }
    expect: []
  - name: Redis 8.8 accepts comments, and Redis 6.2 accepts duplicate users
    given:
      config_problem:
        - { node: "h:1", file: /1, line: 1, kind: acl-comment, text: x }
        - { node: "h:2", file: /2, line: 1, kind: acl-comment, text: x }
        - { node: "h:1", file: /3, line: 1, kind: duplicate-acl-user, text: x }
        - { node: "h:2", file: /4, line: 1, kind: duplicate-acl-user, text: x }
      node: [{ node: "h:1", flavour: redis, version_num: 80800 }, { node: "h:2", flavour: redis, version_num: 60206 }]
    expect: [{ file: /2 }, { file: /3 }]
  - name: database rules in the files of two containers, whose images state the version
    given:
      config_problem:
        - { node: "a:1", file: /a, line: 1, kind: young-acl-rule, text: x }
        - { node: "b:1", file: /b, line: 1, kind: young-acl-rule, text: x }
      config_file:
        - { node: "a:1", flavour: redis, version_num: 70299 }
        - { node: "b:1", flavour: valkey, version_num: 90199 }
    expect: [{ file: /a }]
  - name: without a version, a comment is only suspicious, and a role is valid
    given:
      config_problem:
        - { node: "a:1", file: /a, line: 1, kind: acl-comment, text: x }
        - { node: "b:1", file: /b, line: 1, kind: acl-role, text: x }
    expect: [{ file: /a, case: unknown_version }]
  - name: roles need Valkey 9.2
    given:
      config_problem:
        - { node: "a:1", file: /a, line: 1, kind: acl-role, text: x }
        - { node: "b:1", file: /b, line: 1, kind: acl-role, text: x }
        - { node: "c:1", file: /c, line: 1, kind: acl-role, text: x }
      config_file:
        - { node: "a:1", flavour: redis, version_num: 81099 }
        - { node: "b:1", flavour: valkey, version_num: 90199 }
        - { node: "c:1", flavour: valkey, version_num: 90299 }
    expect: [{ file: /a }, { file: /b }]
