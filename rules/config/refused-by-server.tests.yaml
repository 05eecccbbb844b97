tests:
  - name: a unit that no server knows
    given:
      config_problem:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 4, kind: bad-value,
            text: maxmemory takes a size }
    expect: [{ file: /c/redis.conf, line: 4 }]
  - name: an include that is not there, and a quote that is not closed
    given:
      config_problem:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 1, kind: unreadable, text: x }
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 2, kind: unbalanced-quotes, text: y }
    expect: [{ line: 1 }, { line: 2 }]
  - name: a directive of a newer server, and a file that this user may not read
    given:
      config_problem:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 1, kind: unlisted-directive, text: x }
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 0, kind: unreadable, text: x }
    expect: []
  - name: a misspelt directive
    given:
      config_problem:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 4, kind: unknown-directive,
            text: cluster-node-timeot, nearest: cluster-node-timeout }
    expect: [{ case: unknown_directive, line: 4, nearest: cluster-node-timeout, hint: nearest, fault: named }]
  - name: nothing near it
    given:
      config_problem:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 4, kind: unknown-directive,
            text: not_shown }
    expect: [{ case: unknown_directive, line: 4, hint: none, fault: not_shown }]
  - name: a file for 7 and a server of 4
    given:
      config_file: [{ node: "h:1", file: /c/redis.conf }]
      recent_directive:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 5, name: cluster-port, redis_since: 70000,
            valkey_since: 70200 }
      tool: [{ name: redis-server, path: /usr/bin/redis-server, version: 4.0.14, version_num: 40014 }]
    expect: [{ case: newer_directive, line: 5, server: /usr/bin/redis-server 4.0.14, redis_since: "7.0",
        assumption: installed_server }]
  - name: a file for Valkey, a node of Redis
    given:
      config_file: [{ node: "h:1", file: /c/redis.conf }]
      recent_directive:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 5, name: primaryauth, valkey_since: 80000 }
      runs_from: [{ node: "h:1", file: /c/redis.conf, origin: /c/redis.conf }]
      node: [{ node: "h:1", flavour: redis, version: 8.2.3, version_num: 80203 }]
    expect: [{ case: newer_directive, name: primaryauth, redis_since: null, valkey_since: "8.0", assumption: null }]
  - name: new enough, one of the two servers here is, or no server is known
    given:
      config_file: [{ node: "h:1", file: /c/1 }, { node: "h:2", file: /c/2 }]
      recent_directive:
        - { node: "h:1", origin: /c/1, file: /c/1, line: 5, name: cluster-port, redis_since: 70000,
            valkey_since: 70200 }
        - { node: "h:2", origin: /c/2, file: /c/2, line: 5, name: primaryauth, valkey_since: 80000 }
      tool:
        - { name: redis-server, path: /r, version: 7.0.15, version_num: 70015 }
        - { name: valkey-server, path: /v, version: 8.1.8, version_num: 80108 }
    expect: []
  - name: the version of an image counts, and the server here does not for a file from elsewhere
    given:
      config_file:
        - { node: "h:1", file: /1, program: Redis 6.2, flavour: redis, version_num: 60299, is_local: 1 }
        - { node: "h:2", file: /2, is_local: 0 }
        - { node: "h:3", file: /3, program: Redis 6.2, flavour: redis, version_num: 60299 }
      runs_from: [{ node: "h:3", origin: /3, read: 1 }]
      recent_directive:
        - { node: "h:1", origin: /1, file: /1, line: 5, name: cluster-port, redis_since: 70000 }
        - { node: "h:2", origin: /2, file: /2, line: 5, name: locale-collate, redis_since: 70200 }
        - { node: "h:3", origin: /3, file: /3, line: 5, name: cluster-port, redis_since: 70000 }
      tool: [{ name: redis-server, path: /r, version: 7.0.15, version_num: 70015 }]
    expect: [{ case: newer_directive, node: "h:1", server: Redis 6.2 }]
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
