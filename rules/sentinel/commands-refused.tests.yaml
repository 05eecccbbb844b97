tests:
  - name: the permissions are lacking only in a file, before a selector, or on a server without Sentinels
    given:
      node: [{ node: "h:1", version_num: 70015 }, { node: "h:2", version_num: 70015 }, { node: "g:1" }]
      client: [{ node: "h:1", sentinel: aa, user: sentinel }, { node: "h:2", sentinel: aa, user: sentinel }]
      acl_user:
        - { node: "h:1", origin: /users.acl, user: sentinel, missing_for_sentinels: +slaveof }
        - { node: "h:2", origin: live, user: sentinel, missing_for_sentinels: +slaveof, selectors: 1 }
        - { node: "g:1", origin: live, user: sentinel, missing_for_sentinels: +slaveof }
      missing_command: [{ node: "h:1", command: migrate }, { node: "g:1", command: config }]
    expect: []
  - name: a Sentinel's file names no new commands
    given:
      node: [{ node: "h:2" }]
      config_file: [{ node: "s:1", file: /s.conf, renames_for_sentinel: 0 }]
      missing_command: [{ node: "h:2", command: config }]
      member: [{ node: "h:2", master: "h:1" }, { node: "g:2", master: "g:1" }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
    expect: [{ server: "h:2", master: "h:1", case: renamed }]
