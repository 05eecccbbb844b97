tests:
  - name: unusual values without evidence of an effect
    given:
      config:
        - { node: "h:1", name: slowlog-max-len, value: "1000000", origin: live }
        - { node: "h:1", name: rdbcompression, value: "no", origin: live }
        - { node: "h:1", name: maxmemory-policy, value: allkeys-random, origin: live }
        - { node: "h:1", name: import-mode, value: "yes", origin: live }
        - { node: "h:1", name: loglevel, value: debug, origin: live }
      counter:
        - { node: "h:1", name: errorstat_OOM, trend: past }
        - { node: "h:1", name: evicted_keys, trend: growing }
      disk: [{ node: "h:1", largest_file: /d/dump.rdb, largest_bytes: 90, total_bytes: 100 }]
      server_log: [{ node: "h:1", file: /d/log }]
    expect: []
  - name: one replica waits for the delay, one receives its data, and one waits for the usual delay
    given:
      config:
        - { node: "h:1", name: repl-diskless-sync-delay, value: "300", origin: live }
        - { node: "h:2", name: repl-diskless-sync-delay, value: "300", origin: live }
        - { node: "h:3", name: repl-diskless-sync-delay, value: "5", origin: live }
      attached_replica:
        [{ node: "h:1", state: wait_bgsave }, { node: "h:2", state: wait_bgsave }, { node: "h:3", state: wait_bgsave }]
      persistence:
        - { node: "h:1", saving: 0, aof_rewriting: 0 }
        - { node: "h:2", saving: 1, aof_rewriting: 0 }
        - { node: "h:3", saving: 0, aof_rewriting: 0 }
    expect: [{ node: "h:1", case: sync_wait }]
  - name: a lag of 0 matters only where min-replicas-to-write is in effect
    given:
      config:
        - { node: "h:1", name: min-replicas-max-lag, value: "0", origin: live }
        - { node: "h:1", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:2", name: min-replicas-max-lag, value: "0", origin: live }
        - { node: "h:2", name: min-replicas-to-write, value: "0", origin: live }
    expect: [{ node: "h:1", effect: min_replicas_off }]
  - name: import mode keeps a cache from evicting, but changes nothing under noeviction
    given:
      config:
        - { node: "h:1", name: import-mode, value: "yes", origin: live }
        - { node: "h:1", name: maxmemory-policy, value: allkeys-lru, origin: live }
        - { node: "h:2", name: import-mode, value: "yes", origin: live }
        - { node: "h:2", name: maxmemory-policy, value: noeviction, origin: live }
      counter:
        [{ node: "h:1", name: errorstat_OOM, trend: growing }, { node: "h:2", name: errorstat_OOM, trend: growing }]
    expect: [{ node: "h:1", case: memory }]
  - name: a debug log takes most of one disk, and a small part of another
    given:
      config:
        - { node: "h:1", name: loglevel, value: debug, origin: live }
        - { node: "h:2", name: loglevel, value: debug, origin: live }
      disk:
        - { node: "h:1", largest_file: /d/log, largest_bytes: 90, total_bytes: 100 }
        - { node: "h:2", largest_file: /d/log, largest_bytes: 2, total_bytes: 100 }
      server_log: [{ node: "h:1", file: /d/log }, { node: "h:2", file: /d/log }]
    expect: [{ node: "h:1", case: disk }]
  - name: an aclfile overrides requirepass on one node, and another node has no requirepass
    given:
      node: [{ node: "h:1", auth_required: 0 }, { node: "h:2", auth_required: 1 }, { node: "h:3", auth_required: 0 }]
      config:
        - { node: "h:1", name: aclfile, value: /u.acl, origin: live }
        - { node: "h:2", name: aclfile, value: /u.acl, origin: live }
        - { node: "h:3", name: aclfile, value: /u.acl, origin: live }
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }, { node: "h:2", name: requirepass, is_set: 1 }]
    expect: [{ case: login, node: "h:1" }]
  - name: more I/O threads than CPUs on a busy node, on an idle one, and enough CPUs on a third
    given:
      config:
        - { node: "h:1", name: io-threads, value: "8", origin: live }
        - { node: "h:2", name: io-threads, value: "8", origin: live }
        - { node: "i:1", name: io-threads, value: "8", origin: live }
      host_process: [{ node: "h:1", processors: 2 }, { node: "h:2", processors: 2 }, { node: "i:1", processors: 16 }]
      rate:
        - { node: "h:1", name: used_cpu_user, per_second: 1.5 }
        - { node: "h:2", name: used_cpu_user, per_second: 0.01 }
        - { node: "i:1", name: used_cpu_user, per_second: 1.5 }
    expect: [{ node: "h:1", effect: too_many_threads, wanted: 1 }]
  - name: an aclfile overrides requirepass, and the scan has sent a password
    given:
      node: [{ node: "h:1" }]
      acl_user: [{ node: "h:1", origin: live, user: default, is_on: 1, nopass: 1 }]
      config: [{ node: "h:1", name: aclfile, value: /u.acl, origin: live }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }]
    expect: [{ case: login, node: "h:1" }]
