tests:
  - name: a user without channels
    given:
      node: [{ node: "h:1", state: answered }]
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            user: sentinel, result: no_permission, missing: allchannels }
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
    expect: [{ server: "h:1", master: "h:1", name: main, user: sentinel, permissions: allchannels, case: no_channels }]
  - name: Sentinels were told the new name
    given:
      config_file: [{ node: "s:1", file: /s.conf, folder: /, renames_for_sentinel: 1 }]
      missing_command: [{ node: "h:1", command: slaveof }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
    expect: []
  - name: one Sentinel runs Valkey 9.0.0, and the advice covers all servers that lack the same permissions
    given:
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", state: answered }
        - { node: "h:3", state: answered }
        - { node: "h:4", state: answered }
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            user: sentinel, result: no_permission, missing: +failover }
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running,
            user: sentinel, result: no_permission, missing: +failover }
        - { origin: "s:2", target: "h:3", purpose: sentinel_server, variant: running,
            user: sentinel, result: no_permission, missing: +exec }
        - { origin: "s:1", target: "h:3", purpose: sentinel_server, variant: running,
            user: sentinel, result: no_permission, missing: +exec +failover }
        - { origin: "s:1", target: "h:4", purpose: sentinel_server, variant: running,
            user: other, result: no_permission, missing: +failover }
    expect:
      - { server: "h:1", permissions: +failover, servers: "h:1 h:2" }
      - { server: "h:2" }
      - { server: "h:3", permissions: +exec +failover, servers: "h:3" }
      - { server: "h:4" }
  - name: the permissions are lacking only in a file, on a stopped server, or for another purpose
    given:
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", state: refused }
        - { node: "g:1", state: answered, origin: predicted }
      client: [{ node: "h:1", sentinel: aa }, { node: "g:1" }]
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running, result: accepted }
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: saved, result: no_permission }
        - { origin: "s:1", target: "h:1", purpose: client, variant: running, result: no_permission }
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running, result: no_permission }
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
  - name: a renamed command aborts the promotion of a replica whose master is down
    given:
      node: [{ node: "h:2" }, { node: "g:2" }]
      missing_command: [{ node: "h:2", command: config }, { node: "g:2", command: config }]
      member: [{ node: "h:2", master: "h:1" }, { node: "g:2", master: "g:1" }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1 },
        { node: "s:1", name: b, master: "g:1", down: 0 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }, { node: "s:1", name: b, replica: "g:2" }]
      error_stat: [{ node: "h:2", error: EXECABORT }, { node: "g:2", error: EXECABORT }]
    expect: [{ server: "g:2", severity: warning }, { server: "h:2", severity: null }]
