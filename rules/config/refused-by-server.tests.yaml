tests:
  - name: of two files, only the one that Valkey last ran with may have a directive of Valkey
    given:
      config_file: [{ node: "h:1", file: /1 }, { node: "h:2", file: /2 }]
      recent_directive:
        - { node: "h:1", origin: /1, file: /1, line: 5, name: primaryauth, valkey_since: 80000 }
        - { node: "h:2", origin: /2, file: /2, line: 5, name: primaryauth, valkey_since: 80000 }
      tool: [{ name: redis-server, path: /r, version: 7.0.15, version_num: 70015 }, { name: valkey-server }]
      log_event:
        - { node: "h:1", kind: started, text: Valkey is starting }
        - { node: "h:1", kind: shutdown-requested, text: User requested shutdown }
    expect: [{ node: "h:2" }]
  - name: a node runs on an older server than the one that is installed, and than another node
    given:
      config_file: [{ node: "h:1", file: /1 }, { node: "h:2", file: /2 }]
      recent_directive: [{ node: "h:1", origin: /1, file: /1, line: 5, name: cluster-port, redis_since: 70000 }]
      runs_from: [{ node: "h:1", origin: /1 }]
      node:
        - { node: "h:1", flavour: redis, version: 6.2.6, version_num: 60206 }
        - { node: "h:3", flavour: redis, version_num: 80203 }
      tool: [{ name: redis-server, path: /r, version: 7.0.15, version_num: 70015 }]
    expect: [{ server: redis 6.2.6 }]
  - name: only redis-cli is installed, and the version of a running node is unknown
    given:
      config_file: [{ node: "h:1", file: /1 }, { node: "h:2", file: /2 }]
      recent_directive:
        - { node: "h:1", origin: /1, file: /1, line: 5, name: cluster-port, redis_since: 70000 }
        - { node: "h:2", origin: /2, file: /2, line: 5, name: cluster-port, redis_since: 70000 }
      runs_from: [{ node: "h:2", origin: /2 }]
      node: [{ node: "h:2", state: no_password }]
      tool: [{ name: redis-cli, path: /c, version: 6.2.6, version_num: 60206 }, { name: redis-server }]
    expect: []
