tests:
  - name: a debug log fills the disk, and a replica waits
    given:
      config:
        - { node: "h:1", name: loglevel, value: debug, origin: live }
        - { node: "h:1", name: repl-diskless-sync-delay, value: "5000", origin: live }
        - { node: "h:1", name: timeout, value: "1", origin: live }
      disk: [{ node: "h:1", largest_file: /data/server.log }]
      attached_replica: [{ node: "h:1", state: wait_bgsave }]
    expect: [{ case: disk }, { effect: sync_delayed, wanted: 5, case: null }, { case: connections }]
  - name: a cache keeps its old keys and misses the new ones
    given:
      config:
        - { node: "h:1", name: lfu-decay-time, value: "0", origin: live }
        - { node: "h:1", name: maxmemory-policy, value: allkeys-lfu, origin: live }
      activity: [{ node: "h:1", evicted_keys: 2000, hits: 300, misses: 1900 }]
    expect: [{ name: lfu-decay-time, case: null }]
  - name: usual values
    given:
      config:
        - { node: "h:1", name: hz, value: "100", origin: live }
        - { node: "h:1", name: timeout, value: "300", origin: live }
    expect: []
  - name: a cache that was tuned by hand
    given:
      config:
        - { node: "h:1", name: hash-max-listpack-entries, value: "50000", origin: live }
        - { node: "h:1", name: slowlog-max-len, value: "1000000", origin: live }
        - { node: "h:1", name: maxmemory-samples, value: "1", origin: live }
        - { node: "h:1", name: maxmemory-policy, value: allkeys-random, origin: live }
        - { node: "h:1", name: stream-node-max-bytes, value: "0", origin: live }
        - { node: "h:1", name: proto-max-bulk-len, value: "1048576", origin: live }
        - { node: "h:1", name: busy-reply-threshold, value: "10", origin: live }
        - { node: "h:2", name: busy-reply-threshold, value: "600000", origin: live }
    expect:
      [{ case: latency }, { case: memory }, { case: hit_rate }, { case: evictions }, { case: key_size },
       { case: command_errors }, { case: busy_errors }, { case: hang }]
  - name: unusual settings of replication and the cluster
    given:
      config:
        - { node: "h:1", name: repl-backlog-ttl, value: "5", origin: live }
        - { node: "h:1", name: repl-disable-tcp-nodelay, value: "yes", origin: live }
        - { node: "h:1", name: min-replicas-max-lag, value: "1", origin: live }
        - { node: "h:1", name: propagation-error-behavior, value: panic, origin: live }
        - { node: "h:1", name: bind-source-addr, value: 10.1.0.1, origin: live }
        - { node: "h:1", name: cluster-blacklist-ttl, value: "3600", origin: live }
        - { node: "h:1", name: cluster-manual-failover-timeout, value: "100", origin: live }
        - { node: "h:1", name: cluster-migration-barrier, value: "0", origin: live }
    expect:
      [{ case: full_syncs }, { case: replica_lag }, { case: writes }, { case: crash }, { case: outgoing_links },
       { case: membership }, { case: handover }, { case: replica_count }]
  - name: unusual settings of persistence and logging, and a large log on another node
    given:
      config:
        - { node: "h:1", name: repl-diskless-load, value: swapdb, origin: live }
        - { node: "h:1", name: aof-use-rdb-preamble, value: "no", origin: live }
        - { node: "h:1", name: rdb-save-incremental-fsync, value: "no", origin: live }
        - { node: "h:1", name: shutdown-on-sigterm, value: nosave, origin: live }
        - { node: "h:1", name: loglevel, value: verbose, origin: live }
      disk: [{ node: "h:2", largest_file: /data/server.log }]
    expect: [{ case: oom_kill }, { case: loading }, { case: fsync }, { case: data_loss }, { case: main_thread }]
  - name: an aclfile leaves one of two nodes open
    given:
      node: [{ node: "h:1", auth_required: 0 }, { node: "h:2", auth_required: 1 }, { node: "h:3", auth_required: 0 }]
      config:
        - { node: "h:1", name: aclfile, value: /u.acl, origin: live }
        - { node: "h:1", name: aclfile, value: /u.acl, origin: /r.conf }
        - { node: "h:2", name: aclfile, value: /u.acl, origin: live }
        - { node: "h:3", name: aclfile, value: "", origin: live }
        - { node: "h:3", name: loglevel, value: notice, origin: live }
    expect: [{ case: login, node: "h:1" }]
  - name: more I/O threads than CPUs on a busy node, on an idle one, and enough CPUs on a third
    given:
      config:
        - { node: "h:1", name: io-threads, value: "8", origin: live }
        - { node: "h:1", name: io-threads, value: "8", origin: /r.conf }
        - { node: "h:1", name: hz, value: "10", origin: live }
        - { node: "h:2", name: io-threads, value: "8", origin: live }
        - { node: "i:1", name: io-threads, value: "8", origin: live }
      host_process: [{ node: "h:1", processors: 2 }, { node: "h:2", processors: 2 }, { node: "i:1", processors: 16 }]
      rate:
        - { node: "h:1", name: used_cpu_user, per_second: 1.5 }
        - { node: "h:2", name: used_cpu_user, per_second: 0.01 }
        - { node: "h:2", name: total_commands_processed, per_second: 5 }
        - { node: "i:1", name: used_cpu_user, per_second: 1.5 }
    expect: [{ case: threads, node: "h:1" }]
  - name: counters show the harm on one node, and not on another with the same settings
    given:
      node: [{ node: "h:1" }, { node: "h:2" }]
      config:
        - { node: "h:1", name: repl-backlog-ttl, value: "5", origin: live }
        - { node: "h:2", name: repl-backlog-ttl, value: "5", origin: live }
        - { node: "h:1", name: repl-disable-tcp-nodelay, value: "yes", origin: live }
        - { node: "h:2", name: repl-disable-tcp-nodelay, value: "yes", origin: live }
        - { node: "h:1", name: active-defrag-cycle-max, value: "75", origin: live }
        - { node: "h:2", name: active-defrag-cycle-max, value: "75", origin: live }
        - { node: "h:2", name: repl-diskless-sync-delay, value: "600", origin: live }
      activity: [{ node: "h:1", partial_syncs_refused: 7 }, { node: "h:2", partial_syncs_refused: 1 }]
      attached_replica: [{ node: "h:1", state: online }, { node: "h:2", state: online }]
      command_stat:
        - { node: "h:1", command: wait, calls: 500 }
        - { node: "h:2", command: wait, calls: 2 }
        - { node: "h:2", command: get, calls: 500 }
      info:
        - { node: "h:1", field: active_defrag_running, value: "75" }
        - { node: "h:2", field: active_defrag_running, value: "0" }
        - { node: "h:2", field: active_defrag_hits, value: "900" }
    expect:
      - { node: "h:1", effect: backlog_dropped, case: null }
      - { node: "h:1", effect: delayed_writes, case: null }
      - { node: "h:1", effect: background_cpu, case: null }
      - { node: "h:2", case: full_syncs }
      - { node: "h:2", case: replica_lag }
  - name: a lag of 0 matters only where min-replicas-to-write is in effect
    given:
      config:
        - { node: "h:1", name: min-replicas-max-lag, value: "0", origin: live }
        - { node: "h:1", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:2", name: min-replicas-max-lag, value: "0", origin: live }
        - { node: "h:2", name: min-replicas-to-write, value: "0", origin: live }
        - { node: "h:2", name: min-replicas-to-write, value: "1", origin: /2.conf }
        - { node: "h:2", name: hz, value: "10", origin: live }
    expect: [{ node: "h:1", effect: min_replicas_off }]
  - name: a restart without a save loses writes only without an AOF, with data, and after a shutdown
    given:
      config:
        - { node: "h:1", name: shutdown-on-sigterm, value: nosave, origin: live }
        - { node: "h:2", name: shutdown-on-sigterm, value: nosave, origin: live }
        - { node: "h:3", name: shutdown-on-sigterm, value: nosave, origin: live }
        - { node: "h:4", name: shutdown-on-sigterm, value: nosave, origin: live }
      log_event:
        - { node: "h:1", kind: shutdown-requested }
        - { node: "h:2", kind: shutdown-requested }
        - { node: "h:3", kind: shutdown-requested }
        - { node: "h:4", kind: started }
      persistence:
        - { node: "h:1", aof_enabled: 0, loaded_keys: 50 }
        - { node: "h:2", aof_enabled: 1, loaded_keys: 50 }
        - { node: "h:3", aof_enabled: 0, loaded_keys: 0 }
        - { node: "h:4", aof_enabled: 0, loaded_keys: 50 }
    expect: [{ node: "h:1", case: null }, { case: data_loss }, { case: data_loss }, { case: data_loss }]
  - name: LFU settings of a node with LRU, and of caches that hit well or hardly evict
    given:
      config:
        - { node: "h:1", name: lfu-decay-time, value: "0", origin: live }
        - { node: "h:1", name: maxmemory-policy, value: allkeys-lru, origin: live }
        - { node: "h:2", name: lfu-decay-time, value: "0", origin: live }
        - { node: "h:2", name: maxmemory-policy, value: allkeys-lfu, origin: live }
        - { node: "h:3", name: maxmemory-samples, value: "1", origin: live }
      activity:
        - { node: "h:2", evicted_keys: 2000, hits: 9000, misses: 300 }
        - { node: "h:3", evicted_keys: 5, hits: 300, misses: 1900 }
    expect: [{ node: "h:2", case: hit_rate }, { node: "h:3", case: hit_rate }]
  - name: unusual values that are in the file only, and settings that merely differ between nodes
    given:
      config:
        - { node: "h:1", name: hz, value: "500", origin: /1.conf }
        - { node: "h:1", name: rdbcompression, value: "no", origin: /1.conf }
        - { node: "h:1", name: loglevel, value: debug, origin: /1.conf }
      config_drift: [{ node: "h:1", name: maxmemory-policy, value: allkeys-lru }]
    expect: []
  - name: a cluster that was created on 127.0.0.1 is scanned from another host
    given:
      node: [{ node: "10.0.0.1:7000" }, { node: "127.0.0.1:7001" }]
      address_claim:
        - { node: "10.0.0.1:7000", address: "127.0.0.1:7000", own: 0 }
        - { node: "10.0.0.1:7000", address: "127.0.0.1:7000", own: 1 }
        - { node: "10.0.0.1:7000", address: "10.0.0.1:7000", own: 0 }
        - { node: "127.0.0.1:7001", address: "127.0.0.1:7001", own: 0 }
    expect: [{ node: "10.0.0.1:7000", effect: loopback_address }]
