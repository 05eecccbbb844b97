tests:
  - name: "needs n.flavour = 'redis'"
    given:
      tool: [{ machine: "m", name: "redis-cli", path: "/usr/bin/redis-cli", version: "3.2.6", version_num: 30206 }]
      node: [{ node: "h:9001", flavour: "other", version_num: 70015, state: "answered", user: "default" }]
    expect: []
  - name: "needs t.name = 'redis-cli'"
    given:
      tool: [{ machine: "m", name: "other", path: "/usr/bin/redis-cli", version: "3.2.6", version_num: 30206 }]
      node: [{ node: "h:9001", flavour: "redis", version_num: 70015, state: "answered", user: "default" }]
    expect: []
  - name: "needs t.name = 'redis-cli' (2 findings)"
    given:
      tool:
        - { machine: "m", name: "", path: "/usr/bin/redis-cli", version: "3.2.6", version_num: 30206 }
        - { machine: "m", name: "redis-cli", path: "/usr/bin/redis-cli", version: "3.2.6", version_num: 30206 }
      node:
        - { node: "h:9001", flavour: "redis", version_num: 70015, state: "answered", user: "default" }
        - { node: "h:9001", flavour: "redis", version_num: 70015, state: "answered", user: "other" }
    expect:
      - { machine: "m", need: "redis-cli --cluster, which replaces redis-trib.rb, came with 5.0" }
      - { machine: "m", need: "users other than default need the option --user, which came with 6.0" }
  - name: "needs t.version_num < 60000"
    given:
      tool:
        - { machine: "m", name: "redis-cli", path: "/usr/bin/redis-cli", version: "7.0.15", version_num: 70015 }
        - { machine: "m", name: "redis-trib.rb", path: "/opt/redis-trib.rb" }
        - { machine: "i", name: "redis-trib.rb" }
      node: [{ node: "h:9001", flavour: "redis", version_num: 80203, state: "answered", user: "other" }]
    expect: []
  - name: "needs t.name = 'redis-cli', in another place"
    given:
      tool:
        - { machine: "m", name: "redis-trib.rb", path: "/usr/bin/redis-cli", version: "7.0.15", version_num: 70015 }
      node: [{ node: "h:9001", flavour: "redis", state: "unresponsive" }]
    expect: []
  - name: "needs t.version_num BETWEEN 50000 AND 70399"
    given:
      tool: [{ machine: "m", name: "redis-cli", path: "/usr/bin/redis-cli", version: "7.0.15", version_num: 30206 }]
      node: [{ node: "h:9001", flavour: "redis", state: "unresponsive" }]
    expect: []
  - name: "needs c.machine = t.machine (one finding)"
    given:
      tool:
        - { machine: "i", name: "redis-cli", path: "/usr/bin/redis-cli", version: "7.0.15", version_num: 70015 }
        - { machine: "m", name: "redis-trib.rb", path: "/opt/redis-trib.rb" }
        - { machine: "i", name: "redis-trib.rb" }
      node: [{ node: "h:9001", flavour: "redis", version_num: 80203, state: "answered", user: "default" }]
    expect: [{ machine: "m", need: "it refuses servers from 5.0 on, and has no password support" }]
  - name: "needs c.name IN ('redis-cli', 'valkey-cli') (2 findings)"
    given:
      tool:
        - { machine: "m", name: "redis-trib.rb", path: "/usr/bin/redis-cli", version: "7.0.15", version_num: 70015 }
        - { machine: "m", name: "redis-trib.rb", path: "/opt/redis-trib.rb" }
        - { machine: "i", name: "redis-trib.rb" }
      node: [{ node: "h:9001", flavour: "redis", version_num: 80203, state: "answered", user: "default" }]
    expect:
      - { machine: "m", need: "it refuses servers from 5.0 on, and has no password support" }
      - { machine: "m", need: "it refuses servers from 5.0 on, and has no password support" }
  - name: "needs c.version_num >= 50000 (2 findings)"
    given:
      tool:
        - { machine: "m", name: "redis-cli", path: "/usr/bin/redis-cli", version: "7.0.15", version_num: 30206 }
        - { machine: "m", name: "redis-trib.rb", path: "/opt/redis-trib.rb" }
        - { machine: "i", name: "redis-trib.rb" }
      node: [{ node: "h:9001", flavour: "redis", version_num: 80203, state: "answered", user: "default" }]
    expect:
      - { machine: "m", need: "redis-cli --cluster, which replaces redis-trib.rb, came with 5.0" }
      - { machine: "m", need: "it refuses servers from 5.0 on, and has no password support" }
