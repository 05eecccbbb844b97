/// The version that introduced a directive, for those that came after Redis 3.0.
///
/// From `CONFIG GET *` of Redis 3.0 to 8.8 and Valkey 7.2 to 9.1, and from `config.c` of the releases up to Redis 8.12.2
/// and Valkey 9.2.2. Directives that older servers accept but do not list are left out. A directive that was backported
/// has the oldest such release. To add a new directive, add it here.
package enum DirectiveAge {
    /// Returns the first version of each flavour to support a directive (70000 for 7.0).
    ///
    /// The result is nil if the directive is unknown or as old as Redis 3.0; a member is nil if that flavour lacks it.
    package static func of(_ name: String) -> (redis: Int?, valkey: Int?)? {
        ages[name.lowercased()].map { ($0.redis, $0.valkey) }
    }

    /// Whether a server accepts the directive in its config file; true for a directive that is in no list.
    package static func isSupported(_ name: String, in version: ServerVersion) -> Bool {
        let name = name.lowercased()
        guard !version.isDevelopment, let age = ages[name] else { return true }
        if name == ClusterBusProtection.setting { return ClusterBusProtection.exists(in: version) }
        if version.flavour == .redis, let end = removalVersions[name], version.number >= end { return false }
        return (version.flavour == .valkey ? age.valkey : age.redis).map { version.number >= $0 } ?? false
    }

    static var names: [String] { Array(ages.keys) }

    /// The first Redis version that rejects a removed directive.
    ///
    /// Other removed directives are silently ignored.
    private static let removalVersions = ["gopher-enabled": 70_000]

    private struct Age {
        let redis: Int?
        let valkey: Int?
    }

    private static let ages: [String: Age] = {
        var ages: [String: Age] = [:]
        for (redis, valkey, names) in lists {
            for name in names.split(whereSeparator: \.isWhitespace) {
                ages[String(name)] = Age(redis: redis, valkey: valkey)
            }
        }
        return ages
    }()

    /// Valkey was forked from Redis 7.2.
    private static let firstValkeyVersion = 70_200

    private static let lists: [(redis: Int?, valkey: Int?, names: String)] = [
        (
            30_200, firstValkeyVersion,
            "list-compress-depth list-max-ziplist-size protected-mode slave-announce-ip slave-announce-port supervised"
        ),
        (
            40_000, firstValkeyVersion,
            """
            active-defrag-cycle-max active-defrag-cycle-min active-defrag-ignore-bytes active-defrag-threshold-lower
            active-defrag-threshold-upper activedefrag always-show-logo aof-use-rdb-preamble client-query-buffer-limit
            cluster-announce-bus-port cluster-announce-ip cluster-announce-port cluster-slave-no-failover
            lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lfu-decay-time lfu-log-factor
            proto-max-bulk-len slave-lazy-flush loadmodule
            """
        ),
        (
            50_000, firstValkeyVersion,
            """
            active-defrag-max-scan-fields cluster-replica-no-failover cluster-replica-validity-factor dynamic-hz
            min-replicas-max-lag min-replicas-to-write rdb-save-incremental-fsync repl-ping-replica-period
            replica-announce-ip replica-announce-port replica-ignore-maxmemory replica-lazy-flush replica-priority
            replica-read-only replica-serve-stale-data replicaof slave-ignore-maxmemory stream-node-max-bytes
            stream-node-max-entries
            """
        ),
        (
            60_000, firstValkeyVersion,
            """
            aclfile acllog-max-len active-expire-effort cluster-allow-reads-when-down io-threads io-threads-do-reads
            jemalloc-bg-thread lazyfree-lazy-user-del masteruser oom-score-adj oom-score-adj-values rdb-del-sync-files
            repl-diskless-load tls-auth-clients tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers
            tls-ciphersuites tls-cluster tls-dh-params-file tls-key-file tls-port tls-prefer-server-ciphers tls-protocols
            tls-replication tls-session-cache-size tls-session-cache-timeout tls-session-caching tracking-table-max-keys
            user
            """
        ),
        (60_000, nil, "gopher-enabled"),
        (
            60_200, firstValkeyVersion,
            """
            acl-pubsub-default cluster-allow-replica-migration cluster-announce-tls-port crash-log-enabled
            crash-memcheck-enabled disable-thp lazyfree-lazy-user-flush maxmemory-eviction-tenacity proc-title-template
            replica-announced sanitize-dump-payload set-proc-title tls-client-cert-file tls-client-key-file
            tls-client-key-file-pass tls-key-file-pass
            """
        ),
        (
            70_000, firstValkeyVersion,
            """
            aof-timestamp-enabled appenddirname bind-source-addr busy-reply-threshold
            cluster-allow-pubsubshard-when-down cluster-announce-hostname cluster-link-sendbuf-limit cluster-port
            cluster-preferred-endpoint-type enable-debug-command enable-module-command enable-protected-configs
            hash-max-listpack-entries hash-max-listpack-value latency-tracking latency-tracking-info-percentiles
            list-max-listpack-size maxmemory-clients propagation-error-behavior repl-diskless-sync-max-replicas
            replica-ignore-disk-write-errors shutdown-on-sigint shutdown-on-sigterm shutdown-timeout socket-mark-id
            zset-max-listpack-entries zset-max-listpack-value
            """
        ),
        (
            70_200, firstValkeyVersion,
            "cluster-announce-human-nodename locale-collate set-max-listpack-entries set-max-listpack-value"
        ),
        (
            70_400, 80_000,
            """
            aof-rewrite-cpulist bgsave-cpulist bio-cpulist hide-user-data-from-log max-new-connections-per-cycle
            max-new-tls-connections-per-cycle server-cpulist
            """
        ),
        (80_000, nil, "cluster-compatibility-sample-ratio repl-rdb-channel replica-full-sync-buffer-limit"),
        (80_200, 80_000, "cluster-slot-stats-enabled prefetch-batch-max-size"),
        (80_200, nil, "lazyexpire-nested-arbitrary-keys vset-force-single-threaded-execution"),
        (80_210, nil, "cluster-bus-port-protected-mode"),
        (
            80_400, nil,
            """
            aof-load-corrupt-tail-max-size cluster-slot-migration-handoff-max-lag-bytes
            cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout
            cluster-slot-migration-write-pause-timeout key-memory-histograms lookahead stream-idmp-duration
            stream-idmp-maxsize
            """
        ),
        (80_400, 90_000, "tls-auth-clients-user"),
        (
            80_800, nil,
            "array-slice-size array-sparse-kmax array-sparse-kmin slowlog-entry-max-argc slowlog-entry-max-string-len"
        ),
        (
            nil, 80_000,
            """
            availability-zone cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-blacklist-ttl
            dual-channel-replication-enabled events-per-io-thread extended-redis-compatibility primaryauth
            primaryuser unixsocketgroup
            """
        ),
        (
            nil, 80_100,
            """
            active-defrag-cycle-us cluster-manual-failover-timeout commandlog-execution-slower-than
            commandlog-large-reply-max-len commandlog-large-request-max-len commandlog-reply-larger-than
            commandlog-request-larger-than commandlog-slow-execution-max-len import-mode log-format log-timestamp-format
            rdb-version-check rdma-bind rdma-completion-vector rdma-port rdma-rx-size
            """
        ),
        (
            nil, 90_000,
            """
            cluster-announce-client-port cluster-announce-client-tls-port cluster-databases
            cluster-slot-migration-log-max-len mptcp repl-mptcp slot-migration-max-failover-repl-bytes
            """
        ),
        (
            nil, 90_000,
            "min-io-threads-avoid-copy-reply min-string-size-avoid-copy-reply min-string-size-avoid-copy-reply-threaded"
        ),
        (
            nil, 90_100,
            """
            cluster-config-save-behavior cluster-message-gossip-perc hash-seed io-threads-always-active
            tls-auto-reload-interval
            """
        ),
        (
            81_000, nil,
            """
            backup-sealed-ttl backupdirname hash-max-template-entries hash-min-template-entries
            hash-rdb-load-max-template-entries hash-rdb-load-min-template-entries
            hash-rdb-load-template-disassembly-threshold preload-file repl-compression-max-latency tls-expected-peer-name
            """
        ),
        (81_000, 90_200, "repl-compression"),
        (
            81_200, nil,
            "bitmap-default-roaring config-rewrite-source-aware io-threads-client-types off-cpu-tracking stream-stats"
        ),
        (81_200, 90_202, "tls-groups"),
        (
            nil, 90_200,
            """
            cluster-replica-priority forkless-infrastructure-enabled forkless-policy hotkeys-sampling-percentage
            hotkeys-top-k hotkeys-window-seconds maxclients-reserved maxmemory-scripts
            priority-preemptive-poll-interval-us priority-subnets repl-throttling-enabled role tls-alt-cert-file
            tls-alt-key-file tls-alt-key-file-pass
            """
        ),
    ]
}
