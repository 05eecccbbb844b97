import UserText

/// The directives that any server from Redis 3.0 to 8.12 or Valkey 7.2 to 9.2 takes in its config file.
///
/// From `CONFIG GET *` of these versions, file-only directives (`include`, `loadmodule`, `rename-command`, …), and what
/// newer versions are known to have added. A newer server may know more.
package enum KnownDirectives {
    package static func contains(_ name: String) -> Bool { names.contains(ConfigName.canonical(name)) }

    /// Whether a module may define the directive: as MODULE.NAME, or with the prefix of a module that Redis 8 ships.
    package static func mayBelongToModule(_ name: String) -> Bool {
        name.contains(".") || bundledModulePrefixes.contains(where: name.hasPrefix)
    }

    static let bundledModulePrefixes = ["search-", "ts-", "bf-", "cf-", "json-"]

    /// The closest known directive, if one is close enough to be what was meant.
    package static func nearest(to name: String) -> String? {
        didYouMean(name.lowercased(), among: names, limit: Swift.max(2, name.utf8.count / 4))
    }

    /// Includes old and new spellings, so that slave-priorty is corrected to slave-priority, which 4.0 accepts.
    static let names: Set<String> = Set(
        (text[...].utf8.split { $0 <= UInt8(ascii: " ") }.map(\.text) + DirectiveAge.names)
            .flatMap { [$0, ConfigName.canonical($0)] }
    )

    /// Those that `DirectiveAge` does not list: old, hidden, or only valid in files.
    private static let text = """
        activerehashing aof-disable-auto-gc aof-load-truncated aof-rewrite-incremental-fsync
        aof_rewrite_cpulist appendfilename appendfsync appendonly auto-aof-rewrite-min-size
        auto-aof-rewrite-percentage bgsave_cpulist bind bio_cpulist
        client-output-buffer-limit cluster-config-file cluster-enabled cluster-migration-barrier cluster-node-timeout
        cluster-ping-interval cluster-require-full-coverage cluster-slave-validity-factor daemonize databases
        dbfilename debug-context dir diskless-load-enabled enable-debug-assert glueoutputbuf hash-max-ziplist-entries
        hash-max-ziplist-value hash-max-zipmap-entries hash-max-zipmap-value hll-sparse-max-bytes hz ignore-warnings
        include key-load-delay latency-monitor-threshold list-max-ziplist-entries list-max-ziplist-value
        loading-process-events-interval-bytes loadmodule-ex logfile loglevel lua-enable-deprecated-api
        lua-insecure-api lua-replicate-commands lua-time-limit masterauth maxclients maxmemory maxmemory-policy
        maxmemory-samples min-slaves-max-lag min-slaves-to-write no-appendfsync-on-rewrite notify-keyspace-events
        pidfile port rdb-key-save-delay rdbchecksum rdbcompression really-use-vm rename-command repl-backlog-size
        repl-backlog-ttl repl-disable-tcp-nodelay repl-diskless-sync repl-diskless-sync-delay repl-ping-slave-period
        repl-timeout requirepass save sentinel server_cpulist set-max-intset-entries slave-priority
        slave-read-only slave-serve-stale-data slaveof slowlog-log-slower-than slowlog-max-len
        stop-writes-on-bgsave-error syslog-enabled syslog-facility syslog-ident tcp-backlog tcp-keepalive timeout
        tls-allowlisted unixsocket unixsocketperm use-exit-on-panic vm-enabled vm-max-memory vm-max-threads
        vm-page-size vm-pages vm-swap-file watchdog-period zset-max-ziplist-entries zset-max-ziplist-value
        client-default-resp lua-enable-insecure-api req-res-logfile
        """
}
