/// The directives that any server from Redis 3.0 to 8.2 or Valkey 7.2 to 9.1 accepts in its config file; December 2026.
///
/// From `CONFIG GET *` of these versions, file-only directives (`include`, `loadmodule`, `rename-command`, …), and what
/// newer versions are known to have added. A newer server may know more.
package enum KnownDirectives {
    package static func contains(_ name: String) -> Bool { names.contains(ConfigName.canonical(name)) }

    /// The closest known directive, if one is close enough to be what was meant.
    package static func nearest(to name: String) -> String? {
        let word = Array(name.lowercased().utf8.prefix(64))
        let limit = Swift.max(2, word.count / 4)
        return names.map { ($0, Typing.distance(word, Array($0.utf8))) }
            .filter { $0.1 <= limit }
            .min { ($0.1, $0.0) < ($1.1, $1.0) }?
            .0
    }

    /// Under the old and the new spelling, so that slave-priorty becomes slave-priority, which a 4.0 knows.
    private static let names: Set<String> = Set(
        text.split(whereSeparator: \.isWhitespace).flatMap { [String($0), ConfigName.canonical(String($0))] }
    )

    private static let text = """
        acl-pubsub-default aclfile acllog-max-len active-defrag-cycle-max active-defrag-cycle-min
        active-defrag-cycle-us active-defrag-ignore-bytes active-defrag-max-scan-fields
        active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort activedefrag
        activerehashing always-show-logo aof-disable-auto-gc aof-load-truncated aof-rewrite-cpulist
        aof-rewrite-incremental-fsync aof-timestamp-enabled aof-use-rdb-preamble aof_rewrite_cpulist appenddirname
        appendfilename appendfsync appendonly auto-aof-rewrite-min-size auto-aof-rewrite-percentage
        availability-zone bgsave-cpulist bgsave_cpulist bind bind-source-addr bio-cpulist bio_cpulist
        busy-reply-threshold client-output-buffer-limit client-query-buffer-limit
        cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down cluster-allow-replica-migration
        cluster-announce-bus-port cluster-announce-client-ipv4 cluster-announce-client-ipv6
        cluster-announce-client-port cluster-announce-client-tls-port cluster-announce-hostname
        cluster-announce-human-nodename cluster-announce-ip cluster-announce-port cluster-announce-tls-port
        cluster-blacklist-ttl cluster-bus-port-protected-mode cluster-compatibility-sample-ratio cluster-config-file
        cluster-config-save-behavior cluster-databases cluster-enabled cluster-link-sendbuf-limit
        cluster-manual-failover-timeout cluster-migration-barrier cluster-node-timeout cluster-ping-interval
        cluster-port cluster-preferred-endpoint-type cluster-replica-no-failover cluster-replica-validity-factor
        cluster-require-full-coverage cluster-slave-no-failover cluster-slave-validity-factor
        cluster-slot-migration-log-max-len cluster-slot-stats-enabled commandlog-execution-slower-than
        commandlog-large-reply-max-len commandlog-large-request-max-len commandlog-reply-larger-than
        commandlog-request-larger-than commandlog-slow-execution-max-len crash-log-enabled crash-memcheck-enabled
        daemonize databases dbfilename debug-context dir disable-thp diskless-load-enabled
        dual-channel-replication-enabled dynamic-hz enable-debug-assert enable-debug-command enable-module-command
        enable-protected-configs events-per-io-thread extended-redis-compatibility forkless-infrastructure-enabled
        glueoutputbuf gopher-enabled hash-max-listpack-entries hash-max-listpack-value hash-max-ziplist-entries
        hash-max-ziplist-value hash-max-zipmap-entries hash-max-zipmap-value hash-seed hide-user-data-from-log
        hll-sparse-max-bytes hz ignore-warnings import-mode include io-threads io-threads-do-reads
        jemalloc-bg-thread key-load-delay latency-monitor-threshold latency-tracking
        latency-tracking-info-percentiles lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del
        lazyfree-lazy-user-del lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth
        list-max-listpack-size list-max-ziplist-entries list-max-ziplist-size list-max-ziplist-value
        loading-process-events-interval-bytes loadmodule loadmodule-ex locale-collate log-format
        log-timestamp-format logfile loglevel lua-enable-deprecated-api lua-insecure-api lua-replicate-commands
        lua-time-limit masterauth masteruser max-new-connections-per-cycle max-new-tls-connections-per-cycle
        maxclients maxmemory maxmemory-clients maxmemory-eviction-tenacity maxmemory-policy maxmemory-samples
        min-replicas-max-lag min-replicas-to-write min-slaves-max-lag min-slaves-to-write mptcp
        no-appendfsync-on-rewrite notify-keyspace-events oom-score-adj oom-score-adj-values pidfile port
        prefetch-batch-max-size primaryauth primaryuser proc-title-template propagation-error-behavior
        protected-mode proto-max-bulk-len rdb-del-sync-files rdb-key-save-delay rdb-save-incremental-fsync
        rdb-version-check rdbchecksum rdbcompression rdma-bind rdma-completion-vector rdma-port rdma-rx-size
        really-use-vm rename-command repl-backlog-size repl-backlog-ttl repl-disable-tcp-nodelay repl-diskless-load
        repl-diskless-sync repl-diskless-sync-delay repl-diskless-sync-max-replicas repl-mptcp
        repl-ping-replica-period repl-ping-slave-period repl-timeout replica-announce-ip replica-announce-port
        replica-announced replica-full-sync-buffer-limit replica-ignore-disk-write-errors replica-ignore-maxmemory
        replica-lazy-flush replica-priority replica-read-only replica-serve-stale-data replicaof requirepass
        sanitize-dump-payload save sentinel server-cpulist server_cpulist set-max-intset-entries set-max-listpack-entries
        set-max-listpack-value set-proc-title shutdown-on-sigint shutdown-on-sigterm shutdown-timeout
        slave-announce-ip slave-announce-port slave-ignore-maxmemory slave-lazy-flush slave-priority slave-read-only
        slave-serve-stale-data slaveof slot-migration-max-failover-repl-bytes slowlog-log-slower-than
        slowlog-max-len socket-mark-id stop-writes-on-bgsave-error stream-node-max-bytes stream-node-max-entries
        supervised syslog-enabled syslog-facility syslog-ident tcp-backlog tcp-keepalive timeout tls-allowlisted
        tls-auth-clients tls-auth-clients-user tls-auto-reload-interval tls-ca-cert-dir tls-ca-cert-file
        tls-cert-file tls-ciphers tls-ciphersuites tls-client-cert-file tls-client-key-file tls-client-key-file-pass
        tls-cluster tls-dh-params-file tls-key-file tls-key-file-pass tls-port tls-prefer-server-ciphers
        tls-protocols tls-replication tls-session-cache-size tls-session-cache-timeout tls-session-caching
        tracking-table-max-keys unixsocket unixsocketgroup unixsocketperm use-exit-on-panic user vm-enabled
        vm-max-memory vm-max-threads vm-page-size vm-pages vm-swap-file vset-force-single-threaded-execution
        watchdog-period zset-max-listpack-entries zset-max-listpack-value zset-max-ziplist-entries
        zset-max-ziplist-value
        """
}
