import UserText

/// What a directive does to the next start of a server.
///
/// A directive without an effect here may do anything, as `preload-file` replaces the data at each start. So the answer
/// about a restart is not known until the directive is added. `RestartSweepTests` tries each one on a real server.
package enum StartEffect: Sendable {
    /// The server starts, loads its data and serves its clients with any value that it accepts.
    case harmless
    /// The same holds for the numbers and sizes in these ranges.
    case harmlessWithin([ClosedRange<Int>])
    /// The same holds for these values.
    case harmlessAs(Set<String>)
    /// The simulation of a restart, or a test of the host, works out what another value does.
    case simulated
    /// It names a file whose contents the server reads.
    case readsFile
    /// A start applies it as the running server does, but nothing shows that another value would work.
    case untested

    /// Nil if the effect of the directive is not known.
    ///
    /// - Parameter name: the canonical name.
    package init?(of name: String) {
        let isModuleTuning = KnownDirectives.bundledModulePrefixes.contains(where: name.hasPrefix)
        guard let effect = Self.effects[name] ?? (isModuleTuning ? .untested : nil) else { return nil }
        self = effect
    }

    /// Whether the effect of a line is known even if the running server has another value.
    package func coversChange(to directive: ConfigDirective) -> Bool {
        // Sockets, file names and addresses have limits that no table records.
        guard directive.arguments.allSatisfy({ $0.utf8.count <= Self.longestWord }) else { return false }
        switch self {
        case .harmless, .simulated: return true
        case .readsFile, .untested: return false
        case .harmlessAs(let values): return values.contains(directive.value.text?.lowercased() ?? "")
        case .harmlessWithin(let ranges):
            let limits = directive.value.text.map(OutputBufferLimit.list) ?? []
            let numbers =
                limits.isEmpty
                ? directive.values.map(SettingText.bytes) : limits.flatMap { [$0.hardBytes, $0.softBytes] }
            return numbers.allSatisfy { number in ranges.contains { number.map($0.contains) == true } }
        }
    }

    private static let longestWord = 100
    private static let megabyte = 1 << 20

    private static let effects: [String: StartEffect] = {
        var effects = limited
        let lists: [(StartEffect, String)] = [
            (.harmless, harmlessNames), (.simulated, simulatedNames), (.readsFile, fileNames),
            (.untested, untestedNames),
        ]
        for (effect, names) in lists {
            for name in names.utf8.split(whereSeparator: { $0 <= UInt8(ascii: " ") }) { effects[name.text] = effect }
        }
        return effects
    }()

    /// An extreme value of these stalls the start, drops connections or commands, or needs a feature of the build.
    private static let limited: [String: StartEffect] = [
        "activedefrag": .harmlessAs(["no"]),
        "client-output-buffer-limit": .harmlessWithin([0...0, 8 * megabyte...Int.max]),
        "client-query-buffer-limit": .harmlessWithin([512 * megabyte...Int.max]),
        "cluster-databases": .harmlessWithin([1...256]),
        "cluster-link-sendbuf-limit": .harmlessWithin([0...0, megabyte...Int.max]),
        "cluster-node-timeout": .harmlessWithin([1000...3_600_000]),
        "cluster-slot-stats-enabled": .harmlessAs(["yes", "no"]),
        "databases": .harmlessWithin([1...65_536]),
        "import-mode": .harmlessAs(["no"]),
        "io-threads": .harmlessWithin([1...32]),
        "key-load-delay": .harmlessAs(["0"]),
        "lookahead": .harmlessWithin([1...1024]),
        "maxclients": .harmlessWithin([64...1_000_000]),
        "maxclients-reserved": .harmlessAs(["0"]),
        "maxmemory-clients": .harmlessWithin([0...0, 64 * megabyte...Int.max]),
        "maxmemory-samples": .harmlessWithin([1...64]),
        "mptcp": .harmlessAs(["no"]),
        "proto-max-bulk-len": .harmlessWithin([512 * megabyte...Int.max]),
        "rdb-key-save-delay": .harmlessAs(["0"]),
        "rdbcompression": .harmlessAs(["yes", "no"]),
        "repl-backlog-size": .harmlessWithin([1...1024 * megabyte]),
        "repl-compression": .harmlessAs(["no", "0"]),
        "repl-diskless-sync-delay": .harmlessWithin([0...30]),
        "repl-mptcp": .harmlessAs(["no"]),
        "repl-ping-replica-period": .harmlessWithin([1...10]),
        "repl-timeout": .harmlessWithin([20...86_400]),
        "replica-announced": .harmlessAs(["yes"]),
        "replica-ignore-maxmemory": .harmlessAs(["yes"]),
        "shutdown-on-sigint": .harmlessAs(["default", "save", "nosave", "now", "force"]),
        "shutdown-on-sigterm": .harmlessAs(["default", "save", "nosave", "now", "force"]),
        "socket-mark-id": .harmlessAs(["0"]),
        "supervised": .harmlessAs(["no", "auto", "systemd"]),
        "unixsocketperm": .harmlessAs(["660", "666", "770", "775", "777"]),
    ]

    private static let simulatedNames = """
        acl-pubsub-default appenddirname appendfilename appendonly bind cluster-announce-bus-port
        cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-client-port
        cluster-announce-client-tls-port cluster-announce-hostname cluster-announce-ip cluster-announce-port
        cluster-announce-tls-port cluster-bus-port-protected-mode cluster-config-file cluster-enabled cluster-port
        cluster-preferred-endpoint-type dbfilename dir dual-channel-replication-enabled loadmodule locale-collate logfile
        masterauth masteruser maxmemory maxmemory-policy min-replicas-max-lag min-replicas-to-write port preload-file
        protected-mode rename-command replica-announce-ip replica-announce-port replicaof requirepass role sentinel
        tls-auth-clients tls-cluster tls-port tls-replication unixsocket user
        """

    private static let fileNames = """
        aclfile tls-alt-cert-file tls-alt-key-file tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-client-cert-file
        tls-client-key-file tls-dh-params-file tls-key-file
        """

    private static let untestedNames = """
        array-slice-size array-sparse-kmax array-sparse-kmin availability-zone backupdirname bind-source-addr
        cluster-announce-human-nodename forkless-infrastructure-enabled forkless-policy hash-seed io-threads-client-types
        maxmemory-scripts priority-subnets proc-title-template rdma-bind rdma-completion-vector rdma-port rdma-rx-size
        repl-compression-max-latency tls-alt-key-file-pass tls-auth-clients-user tls-ciphers tls-ciphersuites
        tls-client-key-file-pass tls-expected-peer-name tls-groups tls-key-file-pass tls-protocols unixsocketgroup
        """

    private static let harmlessNames = """
        acllog-max-len active-defrag-cycle-max active-defrag-cycle-min active-defrag-cycle-us active-defrag-ignore-bytes
        active-defrag-max-scan-fields active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort
        activerehashing always-show-logo aof-disable-auto-gc aof-load-corrupt-tail-max-size aof-load-truncated
        aof-rewrite-cpulist aof-rewrite-incremental-fsync aof-timestamp-enabled aof-use-rdb-preamble aof_rewrite_cpulist
        appendfsync auto-aof-rewrite-min-size auto-aof-rewrite-percentage backup-sealed-ttl bgsave-cpulist bgsave_cpulist
        bio-cpulist bio_cpulist bitmap-default-roaring busy-reply-threshold cluster-allow-pubsubshard-when-down
        cluster-allow-reads-when-down cluster-allow-replica-migration cluster-blacklist-ttl
        cluster-compatibility-sample-ratio cluster-config-save-behavior cluster-manual-failover-timeout
        cluster-migration-barrier cluster-replica-no-failover cluster-replica-priority cluster-replica-validity-factor
        cluster-require-full-coverage cluster-slot-migration-handoff-max-lag-bytes cluster-slot-migration-log-max-len
        cluster-slot-migration-write-pause-timeout commandlog-large-reply-max-len commandlog-large-request-max-len
        commandlog-reply-larger-than commandlog-request-larger-than config-rewrite-source-aware crash-log-enabled
        crash-memcheck-enabled daemonize disable-thp dynamic-hz enable-debug-command enable-module-command
        enable-protected-configs extended-redis-compatibility gopher-enabled hash-max-listpack-entries
        hash-max-listpack-value hash-max-template-entries hash-max-ziplist-entries hash-max-ziplist-value
        hash-min-template-entries hash-rdb-load-max-template-entries hash-rdb-load-min-template-entries
        hash-rdb-load-template-disassembly-threshold hide-user-data-from-log hll-sparse-max-bytes
        hotkeys-sampling-percentage hotkeys-top-k hotkeys-window-seconds hz ignore-warnings io-threads-do-reads
        jemalloc-bg-thread key-memory-histograms latency-monitor-threshold latency-tracking
        latency-tracking-info-percentiles lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del
        lazyfree-lazy-user-del lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth
        list-max-listpack-size list-max-ziplist-entries list-max-ziplist-size list-max-ziplist-value log-format
        log-timestamp-format loglevel lua-replicate-commands lua-time-limit max-new-connections-per-cycle
        max-new-tls-connections-per-cycle maxmemory-eviction-tenacity no-appendfsync-on-rewrite notify-keyspace-events
        off-cpu-tracking oom-score-adj oom-score-adj-values pidfile prefetch-batch-max-size
        priority-preemptive-poll-interval-us propagation-error-behavior rdb-del-sync-files rdb-save-incremental-fsync
        rdb-version-check rdbchecksum repl-backlog-ttl repl-disable-tcp-nodelay repl-diskless-load repl-diskless-sync
        repl-diskless-sync-max-replicas repl-throttling-enabled replica-full-sync-buffer-limit
        replica-ignore-disk-write-errors replica-lazy-flush replica-priority replica-read-only replica-serve-stale-data
        sanitize-dump-payload save server-cpulist server_cpulist set-max-intset-entries set-max-listpack-entries
        set-max-listpack-value set-proc-title shutdown-timeout slot-migration-max-failover-repl-bytes
        slowlog-entry-max-argc slowlog-entry-max-string-len slowlog-log-slower-than slowlog-max-len
        stop-writes-on-bgsave-error stream-idmp-duration stream-idmp-maxsize stream-node-max-bytes
        stream-node-max-entries stream-stats syslog-enabled syslog-facility syslog-ident tcp-backlog tcp-keepalive
        timeout tls-auto-reload-interval tls-prefer-server-ciphers tls-session-cache-size tls-session-cache-timeout
        tls-session-caching tracking-table-max-keys use-exit-on-panic zset-max-listpack-entries zset-max-listpack-value
        zset-max-ziplist-entries zset-max-ziplist-value
        """
}
