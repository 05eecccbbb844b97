tests:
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
