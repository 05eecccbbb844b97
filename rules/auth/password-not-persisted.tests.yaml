tests:
  - name: masterauth was set at runtime only
    given:
      config_difference: [{ node: "h:1", name: masterauth, file: /c/redis.conf, secret: 1 }]
      runs_from: [{ node: "h:1", file: /c/redis.conf, origin: /c/redis.conf }]
      secret:
        - { node: "h:1", name: masterauth, is_set: 1 }
        - { node: "h:1", name: masterauth, is_set: 0, origin: /c/redis.conf }
    expect: [{ node: "h:1", name: masterauth, case: null, is_new: 1, place: /c/redis.conf }]
  - name: another one in the file
    given:
      config_difference: [{ node: "h:1", name: requirepass, file: /c/redis.conf, line: 7, secret: 1 }]
      runs_from: [{ node: "h:1", file: /c/redis.conf, origin: /c/redis.conf }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1 }
        - { node: "h:1", name: requirepass, is_set: 1, origin: /c/redis.conf, file: /c/redis.conf, line: 7 }
    expect: [{ name: requirepass, case: different, place: "/c/redis.conf:7" }]
  - name: only other settings differ
    given:
      config_difference: [{ node: "h:1", name: maxmemory, written: "0", secret: 0 }]
      runs_from: [{ node: "h:1", file: /c/redis.conf, origin: /c/redis.conf }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1 }
        - { node: "h:1", name: requirepass, is_set: 1, origin: /c/redis.conf }
    expect: []
  - name: the password was cleared on one node, and the passphrase of its TLS key changed
    given:
      config_difference: [{ node: "h:1", name: requirepass }, { node: "h:1", name: tls-key-file-pass }]
      runs_from: [{ node: "h:1", file: /r.conf, origin: /r.conf }, { node: "i:1", file: /r.conf, origin: /r.conf }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 0 }
        - { node: "h:1", name: requirepass, is_set: 1, origin: /r.conf }
        - { node: "h:1", name: tls-key-file-pass, is_set: 1 }
        - { node: "h:1", name: tls-key-file-pass, is_set: 1, origin: /r.conf }
        - { node: "i:1", name: requirepass, is_set: 1 }
        - { node: "i:1", name: requirepass, is_set: 1, origin: /r.conf }
    expect: [{ node: "h:1", name: requirepass, case: only_in_file }]
  - name: the file has the only password that the default user still accepts
    given:
      config_difference:
        - { node: a, name: requirepass }
        - { node: a, name: masterauth }
        - { node: b, name: requirepass }
      runs_from: [{ node: a, file: /r.conf, origin: /r.conf }, { node: b, file: /r.conf, origin: /r.conf }]
      secret:
        - { node: a, name: requirepass, is_set: 1, value_no: 1 }
        - { node: a, name: requirepass, is_set: 1, value_no: 2, origin: /r.conf }
        - { node: a, name: masterauth, is_set: 1, value_no: 1 }
        - { node: a, name: masterauth, is_set: 1, value_no: 2, origin: /r.conf }
        - { node: b, name: requirepass, is_set: 1, value_no: 1 }
        - { node: b, name: requirepass, is_set: 1, value_no: 2, origin: /r.conf }
      acl_password:
        - { node: a, origin: live, user: default, value_no: 2 }
        - { node: a, origin: live, user: app, value_no: 1 }
        - { node: a, origin: /old.conf, user: default, value_no: 1 }
        - { node: b, origin: live, user: default, value_no: 1 }
        - { node: b, origin: live, user: default, value_no: 2 }
    expect: [{ node: a, name: masterauth }, { node: b, name: requirepass }]
  - name: the password is on the command line
    given:
      config_difference: [{ node: "h:1", name: requirepass, secret: 1, overridden: 1 }]
      runs_from: [{ node: "h:1", file: /r.conf, origin: /r.conf }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:1", name: requirepass, is_set: 0, origin: /r.conf }
    expect: [{ case: command_line }]
  - name: a line that CONFIG REWRITE once wrote overrides requirepass in one file
    given:
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, origin: /1.conf, file: /1.conf, line: 9 }
        - { node: "h:2", name: requirepass, is_set: 1, origin: /2.conf, file: /2.conf, line: 9 }
      acl_user:
        - { node: "h:1", user: default, origin: /1.conf, line: 8, is_on: 1, nopass: 1 }
        - { node: "h:2", user: default, origin: /2.conf, line: 8, is_on: 1, nopass: 0 }
    expect: [{ case: overridden, node: "h:1", user_place: "/1.conf:8" }]
