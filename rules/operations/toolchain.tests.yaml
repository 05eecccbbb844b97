tests:
  - name: the tutorial's path, Redis 4 without Ruby
    given:
      tool:
        - { machine: db1, name: redis-server, path: /usr/bin/redis-server, version: 4.0.14, version_num: 40014,
            works: 1 }
        - { machine: db1, name: redis-cli, path: /usr/bin/redis-cli, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: apt-get, path: /usr/bin/apt-get }
    expect: [{ case: ruby, problem: no_ruby, installer: apt-get, packages: ruby ruby-redis }]
  - name: Ruby of 2.0 without OpenSSL, zlib and the gem
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: ruby, path: /usr/bin/ruby, version: 2.0.0, version_num: 20000, works: 1 }
        - { machine: db1, name: ruby openssl, path: /usr/bin/ruby, works: 0 }
        - { machine: db1, name: ruby zlib, path: /usr/bin/ruby, works: 0 }
        - { machine: db1, name: gem redis, path: /usr/bin/ruby, works: 0 }
        - { machine: db1, name: yum, path: /usr/bin/yum }
    expect:
      - { problem: old_ruby, installer: yum, packages: ruby }
      - { problem: no_openssl }
      - { problem: no_zlib }
      - { problem: no_gem }
  - name: a gem that breaks reshard
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: ruby, path: /r, version: 3.1.2, version_num: 30102, works: 1 }
        - { machine: db1, name: gem redis, path: /r, version: 4.8.0, version_num: 40800, works: 1 }
    expect: [{ problem: new_gem }]
  - name: redis-trib beside Redis 7, and a redis-cli of 4
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 7.0.15, version_num: 70015, works: 1 }
        - { machine: db1, name: redis-trib.rb, path: /x/redis-trib.rb }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
    expect: [{ problem: old_manager, packages: null }, { problem: old_client }]
  - name: nothing at all
    given:
      tool:
        - { machine: db1, name: redis-server }
        - { machine: db1, name: redis-cli }
        - { machine: db1, name: apt-get, path: /a }
    expect: [{ problem: no_client, installer: apt-get, packages: redis-tools }, { problem: no_server }]
  - name: old tools beside a running Redis 7
    given:
      node: [{ node: "h:1", flavour: redis, version_num: 70015, user: admin }]
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 7.0.15, version_num: 70015, works: 1 }
        - { machine: db1, name: redis-trib.rb, path: /x/redis-trib.rb }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
    expect: [{ problem: no_cluster_option }, { problem: no_user_option }]
  - name: Redis 7 with its own redis-cli and no Ruby
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 7.0.15, version_num: 70015, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 7.0.15, version_num: 70015, works: 1 }
        - { machine: db1, name: ruby }
        - { machine: db1, name: redis-trib.rb }
    expect: []
  - name: Redis 4 with all that redis-trib needs
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-trib.rb, path: /t }
        - { machine: db1, name: ruby, path: /r, version: 2.4.2, version_num: 20402, works: 1 }
        - { machine: db1, name: ruby openssl, path: /r, works: 1 }
        - { machine: db1, name: ruby zlib, path: /r, works: 1 }
        - { machine: db1, name: gem redis, path: /r, version: 3.3.5, version_num: 30305, works: 1 }
    expect: []
  - name: a newer redis-cli would hang on a frozen node too, even with -t
    given:
      tool: [{ machine: m, name: redis-cli, path: /usr/bin/redis-cli, version: 7.0.15, version_num: 70015 }]
      node: [{ node: "h:1", state: unresponsive }, { node: "h:2", flavour: redis, version_num: 70015 }]
    expect: []
  - name: redis-trib.rb and nothing newer
    given:
      tool: [{ machine: m, name: redis-trib.rb, path: /opt/redis-trib.rb }]
      node: [{ node: "h:1", flavour: redis, version_num: 60205, state: answered }]
    expect: [{ problem: no_client }]
  - name: "new enough, and a second host without any tool"
    given:
      tool:
        - { machine: m, name: redis-cli, path: /usr/bin/redis-cli, version: 7.0.15, version_num: 70015 }
        - { machine: m, name: redis-trib.rb, path: /opt/redis-trib.rb }
        - { machine: i, name: redis-trib.rb }
      node: [{ node: "h:1", flavour: redis, version_num: 80203, state: answered, user: default }]
    expect: [{ machine: i, problem: no_client }]
  - name: Ruby lacks the gem on one host, and is missing on another with Alpine
    given:
      node: [{ node: "h:1", flavour: redis, version_num: 40014 }]
      tool:
        - { machine: a, name: redis-cli, path: /c, version_num: 40014 }
        - { machine: a, name: ruby, path: /r, version_num: 30102 }
        - { machine: a, name: gem redis, works: 0 }
        - { machine: b, name: redis-cli, path: /c, version_num: 40014 }
        - { machine: b, name: ruby, path: /r, version_num: 30102 }
        - { machine: c, name: apk, path: /sbin/apk }
        - { machine: c, name: gem redis, works: 0 }
    expect:
      - { machine: a, problem: no_gem }
      - { machine: c, problem: no_ruby, installer: apk, packages: ruby }
      - { machine: c, problem: no_client, installer: apk, packages: redis }
  - name: a current redis-cli, a named user and a frozen node; another host has only redis-trib.rb
    given:
      node: [{ node: "h:1", flavour: redis, version_num: 80203, user: admin }, { node: "h:2", state: unresponsive }]
      tool:
        - { machine: a, name: redis-cli, path: /c, version_num: 80203 }
        - { machine: a, name: ruby, path: /r, version_num: 30102 }
        - { machine: b, name: redis-trib.rb, path: /t }
    expect: [{ machine: b, problem: no_client }]
  - name: a server is installed and does not report its version
    given: { tool: [{ machine: a, name: redis-server, path: /s, works: 0 }, { machine: a, name: redis-cli, path: /c }] }
    expect: []
