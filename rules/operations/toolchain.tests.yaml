tests:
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
    expect: [{ machine: b, problem: only_trib }, { machine: b, problem: no_client }]
  - name: a server is installed and does not report its version
    given: { tool: [{ machine: a, name: redis-server, path: /s, works: 0 }, { machine: a, name: redis-cli, path: /c }] }
    expect: []
