title: A node appears to be misconfigured
severity: warning
data_loss: true
proved_by_files: true
key: [node, name]
subjects: [node]
confirm: 2s
optional: [attached_replica, activity, command_stat, info, log_event, persistence]
tables:
  unusual_number:
    columns: [name, low, high, harm, effect, wanted]
    rows:
      - [hash-max-listpack-entries, 10000, null, latency, linear_search, 512]
      - [zset-max-listpack-entries, 10000, null, latency, linear_search, 128]
      - [set-max-listpack-entries, 10000, null, latency, linear_search, 128]
      - [set-max-intset-entries, 50000, null, latency, linear_search, 512]
      - [list-max-listpack-size, 10000, null, latency, linear_search, -2]
      - [hash-max-listpack-value, 65536, null, latency, copies_key, 64]
      - [zset-max-listpack-value, 65536, null, latency, copies_key, 64]
      - [hll-sparse-max-bytes, 15000, null, latency, copies_key, 3000]
      - [maxmemory-samples, 50, null, latency, slow_eviction, 5]
      - [maxmemory-eviction-tenacity, 80, null, latency, slow_eviction, 10]
      - [hz, 400, null, latency, background_cpu, 10]
      - [active-defrag-cycle-min, 40, null, latency, background_cpu, 1]
      - [active-defrag-cycle-max, 60, null, defrag, background_cpu, 25]
      - [active-expire-effort, 8, null, latency, background_cpu, 1]
      - [io-threads, 32, null, latency, idle_threads, 1]
      - [busy-reply-threshold, 60000, null, hang, unkillable_script, 5000]
      - [busy-reply-threshold, 1, 100, busy_errors, early_busy, 5000]
      - [slowlog-max-len, 100000, null, memory, log_in_memory, 128]
      - [acllog-max-len, 100000, null, memory, log_in_memory, 128]
      - [tracking-table-max-keys, 0, 0, memory, unlimited_tracking, 1000000]
      - [hash-max-listpack-entries, 0, 4, memory, small_keys, 512]
      - [hash-max-listpack-value, 0, 4, memory, small_keys, 64]
      - [zset-max-listpack-entries, 0, 4, memory, small_keys, 128]
      - [set-max-intset-entries, 0, 4, memory, small_keys, 512]
      - [list-max-listpack-size, 0, 4, memory, small_keys, -2]
      - [stream-node-max-entries, 1, 4, memory, small_keys, 100]
      - [hll-sparse-max-bytes, 0, 100, memory, small_keys, 3000]
      - [maxmemory-samples, 1, 1, hit_rate, wrong_evictions, 5]
      - [lfu-decay-time, 0, 0, hit_rate, wrong_evictions, 1]
      - [lfu-decay-time, 1440, null, hit_rate, wrong_evictions, 1]
      - [lfu-log-factor, 1000, null, hit_rate, wrong_evictions, 10]
      - [auto-aof-rewrite-percentage, 0, 0, disk, aof_grows, 100]
      - [auto-aof-rewrite-min-size, 10737418240, null, disk, aof_grows, 64mb]
      - [rdb-key-save-delay, 1, null, key_delay, test_delay, 0]
      - [key-load-delay, 1, null, key_delay, test_delay, 0]
      - [repl-backlog-ttl, 1, 10, full_syncs, backlog_dropped, 3600]
      - [repl-diskless-sync-delay, 121, null, sync_wait, sync_delayed, 5]
      - [cluster-blacklist-ttl, 600, null, membership, long_ban, 60]
      - [cluster-manual-failover-timeout, 1, 1000, handover, gives_up, 5000]
      - [cluster-slot-migration-write-pause-timeout, 1, 1000, handover, gives_up, 10000]
      - [cluster-migration-barrier, 0, 0, replica_count, replicas_leave, 1]
      - [socket-mark-id, 1, null, outgoing_links, other_path, 0]
      - [proto-max-bulk-len, 1, 10485760, command_errors, values_refused, 512mb]
      - [timeout, 1, 5, connections, closes_idle, 0]
      - [min-replicas-max-lag, 0, 0, write_safety, min_replicas_off, 10]
      - [stream-node-max-bytes, 0, 0, key_size, coarse_trimming, 4096]
      - [min-replicas-max-lag, 1, 1, writes, rare_acks, 10]
  unusual_text:
    columns: [name, pattern, harm, effect, wanted]
    rows:
      - [import-mode, "yes", command_errors, keys_stay, "no"]
      - [bind-source-addr, "?*", outgoing_links, other_path, ""]
      - [shutdown-on-sigterm, "*nosave*", data_loss, no_final_save, default]
      - [maxmemory-policy, "allkeys-random", evictions, wrong_evictions, allkeys-lru]
      - [maxmemory-policy, "volatile-random", evictions, wrong_evictions, volatile-lru]
      - [repl-diskless-load, "swapdb", oom_kill, double_memory, disabled]
      - [oom-score-adj, "[yra]*", oom_kill, oom_target, "no"]
      - [propagation-error-behavior, "panic*", crash, panics, ignore]
      - [aof-use-rdb-preamble, "no", loading, slow_loading, "yes"]
      - [sanitize-dump-payload, "yes", loading, slow_loading, "no"]
      - [rdbcompression, "no", disk, large_files, "yes"]
      - [aof-rewrite-incremental-fsync, "no", fsync, one_large_write, "yes"]
      - [rdb-save-incremental-fsync, "no", fsync, one_large_write, "yes"]
      - [repl-disable-tcp-nodelay, "yes", replica_lag, delayed_writes, "no"]
sql: |
  -- An unusual setting may be intended. The symptoms below show that such a setting is doing harm.
  WITH measured(node, harm) AS MATERIALIZED (
    SELECT a.node, 'sync_wait' FROM attached_replica AS a WHERE a.state = 'wait_bgsave'
    UNION SELECT a.node, 'full_syncs' FROM activity AS a WHERE a.partial_syncs_refused >= 3
    UNION SELECT a.node, 'hit_rate' FROM activity AS a
      WHERE a.evicted_keys >= 100 AND a.misses BETWEEN a.hits + 200 AND a.hits * 20
    UNION SELECT c.node, 'write_safety' FROM config AS c
      WHERE c.name = 'min-replicas-to-write' AND c.origin = 'live' AND c.value <> '0'
    UNION SELECT c.node, 'replica_lag' FROM command_stat AS c JOIN attached_replica AS a ON a.node = c.node
      WHERE c.command = 'wait' AND c.calls >= 20
    UNION SELECT i.node, 'defrag' FROM node AS n CROSS JOIN info AS i
      WHERE i.node = n.node AND i.field = 'active_defrag_running' AND CAST(i.value AS INTEGER) >= 60
    UNION SELECT e.node, 'data_loss' FROM log_event AS e JOIN persistence AS p ON p.node = e.node
      WHERE e.kind = 'shutdown-requested' AND p.aof_enabled = 0 AND p.loaded_keys > 0
  ),
  found(node, name, value, harm, effect, wanted) AS (
    SELECT c.node, c.name, c.value, u.harm, u.effect, u.wanted
    FROM unusual_number AS u JOIN config AS c ON c.name = u.name AND c.origin = 'live'
    WHERE CAST(c.value AS INTEGER) BETWEEN u.low AND COALESCE(u.high, 1e18)
    UNION ALL
    SELECT c.node, c.name, c.value, u.harm, u.effect, u.wanted
    FROM unusual_text AS u JOIN config AS c ON c.name = u.name AND c.origin = 'live' AND c.value GLOB u.pattern
    UNION ALL
    SELECT c.node, c.name, c.value, IIF(d.largest_file LIKE '%log', 'disk', 'main_thread'), 'logs_connections', 'notice'
    FROM config AS c LEFT JOIN disk AS d ON d.node = c.node
    WHERE c.name = 'loglevel' AND c.origin = 'live' AND c.value IN ('debug', 'verbose')
    UNION ALL
    SELECT d.node, d.name, d.value, 'memory', 'others_evict', d.usual FROM config_drift AS d
    WHERE d.name = 'maxmemory-policy' AND d.value = 'noeviction'
  )
  -- A setting without a measured symptom is reported only if another rule finds a problem that the setting can cause.
  SELECT f.node AS node, f.name AS name, f.value AS value, f.effect AS effect, f.wanted AS wanted,
    IIF(f.name IN ('io-threads', 'socket-mark-id'), NULL, f.node) AS settable,
    IIF(m.node IS NOT NULL OR f.harm = 'key_delay', NULL, f.harm) AS "case"
  FROM found AS f
  LEFT JOIN measured AS m ON m.node = f.node AND m.harm = f.harm
  WHERE (f.harm NOT IN ('sync_wait', 'write_safety', 'defrag') OR m.node IS NOT NULL)
    AND (f.name NOT LIKE 'lfu-%' OR EXISTS (
      SELECT 1 FROM config AS c WHERE c.name = 'maxmemory-policy' AND c.node = f.node AND c.value LIKE '%lfu'))
message: 'The {name} setting of {node:node} ("{value}") is probably harmful: {effect}'
impact: "The problem will recur until the setting is changed."
words:
  effect:
    linear_search: "lookups in large keys need a linear scan"
    copies_key: "each write copies the whole key"
    slow_eviction: "evictions are slow"
    background_cpu: "background tasks use a lot of CPU time"
    idle_threads: "idle threads compete for the CPU"
    unkillable_script: "a script that loops can't be killed"
    early_busy: "even short scripts cause BUSY errors"
    log_in_memory: "a log of this length uses a lot of memory"
    unlimited_tracking: "the client tracking table can grow without limit"
    small_keys: "small keys use several times as much memory"
    wrong_evictions: "frequently used keys may be evicted"
    aof_grows: "the AOF keeps growing"
    test_delay: "this debug setting adds a delay for every key"
    backlog_dropped: "even a brief replica disconnect causes a full sync"
    sync_delayed: "replicas wait that many seconds for a full sync to start"
    long_ban: "a node can't rejoin for that many seconds after CLUSTER FORGET"
    gives_up: "the operation times out too early"
    replicas_leave: "replica migration can leave a master without replicas"
    other_path: "outgoing connections use a different route"
    values_refused: "values above this size are rejected"
    closes_idle: "idle pooled connections are closed"
    min_replicas_off: "this value disables min-replicas-to-write"
    coarse_trimming: approximate stream trimming frees entries only in large blocks
    rare_acks: "replicas acknowledge only once a second, so they easily exceed this lag"
    keys_stay: "keys are never expired or evicted"
    no_final_save: "a restart loses all writes since the last save"
    double_memory: "a full sync needs twice the memory"
    oom_target: "the OOM killer is more likely to choose this server"
    panics: "the server exits when a replicated command fails"
    slow_loading: "loading takes several times as long"
    large_files: "data files are several times larger"
    one_large_write: "each save is flushed to disk in one large burst"
    delayed_writes: "writes reach replicas up to 40 ms later"
    logs_connections: "every connection is logged"
    others_evict: "this node does not evict keys, unlike the other nodes"
    open_default_user: requirepass is ignored, and the ACL file gives the default user no password
    loopback_address: "the cluster was created on 127.0.0.1 and redirects remote clients to that address"
    too_many_threads: "the server has more I/O threads than CPUs"
explain: |
  A value far from the default may be intended and harmless. It is reported only if the node shows a symptom that the
  setting can cause, either in its counters or as a finding that nothing else explains.
breaks: [equal_settings]
evidence: [{ source: "CONFIG GET {name}", text: "{value}" }]
falsepositives: ["A coincidence: the setting predates the problem."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/"]
fix:
  - advice:
      - text: The next step lets the server delete keys by eviction or expiry. Skip that step if the node must keep all
          its keys.
        if: effect = others_evict keys_stay
      - text: Unless the current value of {name} is intended, change it, and check whether the problem ends.
        if: settable
        set: "{name} {wanted}"
      - text: Unless the current value of {name} is intended, change it in the config file. The change takes effect at
          the next restart.
        if: not settable
        config: "{name} {wanted}"
      - text: Give the default user a password in {value}. Clients and replicas need the password as soon as the server
          loads that file.
        if: effect = open_default_user
cases:
  latency:
    suspect: true
    breaks: []
    explains: [clients/slow-commands, clients/event-loop-blocked, clients/cpu-saturated, clients/expire-or-evict-spikes,
      topology/node-slow]
  memory:
    suspect: true
    breaks: []
    explains: [memory/oom-noeviction, memory/maxmemory-near, memory/evictions-running]
  disk:
    suspect: true
    breaks: []
    explains: [persistence/disk-full, host/disk-nearly-full]
  main_thread:
    suspect: true
    breaks: []
    explains: [host/main-thread-waits]
  full_syncs:
    suspect: true
    breaks: []
    explains: [replication/full-sync-loop]
  command_errors:
    suspect: true
    breaks: []
    explains: [clients/commands-refused]
  login:
    suspect: true
    confirm: 2s
    sql: |
      SELECT c.node AS node, c.name AS name, c.value AS value, 'open_default_user' AS effect, NULL AS settable,
        NULL AS wanted
      FROM config AS c
      JOIN node AS n ON n.node = c.node AND n.auth_required = 0
      WHERE c.name = 'aclfile' AND c.origin = 'live' AND c.value <> ''
    breaks: []
    explains: [replication/masterauth-wrong, auth/password-not-on-every-node]
  address:
    suspect: true
    confirm: 2s
    optional: [address_claim]
    sql: |
      SELECT a.node AS node, 'cluster-announce-ip' AS name, '""' AS value, 'loopback_address' AS effect,
        a.node AS settable, host_of(a.node) AS wanted
      FROM address_claim AS a
      JOIN node AS n ON n.node = a.node
      WHERE is_localhost(a.address) AND NOT is_loopback(a.node) AND a.own = 0
    breaks: []
    explains: [auth/tls-refused, topology/node-unresponsive, network/stale-ip-after-restart]
  connections:
    suspect: true
    breaks: []
    explains: [clients/connection-churn]
  key_size:
    suspect: true
    breaks: []
    explains: [memory/one-key-takes-most]
  hang:
    suspect: true
    breaks: []
    explains: [topology/node-unresponsive]
  busy_errors:
    suspect: true
    breaks: []
    explains: [clients/script-busy]
  hit_rate:
    suspect: true
    breaks: []
    explains: [memory/evictions-running]
  evictions:
    suspect: true
    breaks: []
    explains: [memory/evictions-running]
  membership:
    suspect: true
    breaks: []
    explains: [topology/membership-asymmetric, topology/isolated-node]
  handover:
    suspect: true
    breaks: []
    explains: [topology/manual-failover-timeout, slots/migration-failed]
  replica_count:
    suspect: true
    breaks: []
    explains: [topology/orphaned-master]
  outgoing_links:
    suspect: true
    breaks: []
    explains: [network/bus-way-out-blocked, replication/replication-link-down]
  oom_kill:
    suspect: true
    breaks: []
    explains: [host/killed-for-memory]
  crash:
    suspect: true
    breaks: []
    explains: [host/server-crashed]
  loading:
    suspect: true
    breaks: []
    explains: [persistence/loading-long]
  fsync:
    suspect: true
    breaks: []
    explains: [persistence/aof-fsync-stall]
  replica_lag:
    suspect: true
    breaks: []
    explains: [replication/replica-lagging]
  data_loss:
    suspect: true
    breaks: []
    explains: [persistence/data-lost]
  writes:
    suspect: true
    breaks: []
    explains: [replication/min-replicas-blocks-writes]
  threads:
    confirm: 2s
    optional: [host_process, rate]
    sql: |
      SELECT c.node AS node, c.name AS name, c.value AS value, 'too_many_threads' AS effect, NULL AS settable,
        MAX(1, p.processors - 1) AS wanted
      FROM config AS c
      JOIN host_process AS p ON p.node = c.node AND CAST(c.value AS INTEGER) > p.processors
      JOIN rate AS r ON r.node = c.node AND r.name = 'used_cpu_user' AND r.per_second > 0.3
      WHERE c.name = 'io-threads' AND c.origin = 'live'
