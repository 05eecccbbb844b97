// Made by scripts/generate-setting-table; not to be edited.

extension SettingTable {
    /// A setting, the kind of its value, and its range or its words: what at least one of these servers takes.
    ///
    /// Redis 6.2.6, Redis 6.2.14, Redis 7.0.15, Redis 7.2.11, Redis 7.4.7, Redis 8.2.3, Redis 8.6.2, Redis 8.8.0, Redis
    /// 8.10.5, Redis 8.12.2, Valkey 8.1.8, Valkey 9.0.3, Valkey 9.1.0, Valkey 9.1.2, Valkey 9.2.2; 2027-01.
    static let values = """
        acl-pubsub-default choice allchannels resetchannels
        aclfile text
        acllog-max-len number 0 9223372036854775807
        active-defrag-cycle-max number 1 99
        active-defrag-cycle-min number 1 99
        active-defrag-cycle-us number 0 100000
        active-defrag-ignore-bytes bytes 1
        active-defrag-max-scan-fields number 1 9223372036854775807
        active-defrag-threshold-lower number 0 1000
        active-defrag-threshold-upper number 0 1000
        active-expire-effort number 1 10
        activedefrag yes-no
        activerehashing yes-no
        always-show-logo yes-no
        aof-disable-auto-gc yes-no
        aof-load-corrupt-tail-max-size number 0 9223372036854775807
        aof-load-truncated yes-no
        aof-rewrite-cpulist text
        aof-rewrite-incremental-fsync yes-no
        aof-timestamp-enabled yes-no
        aof-use-rdb-preamble yes-no
        aof_rewrite_cpulist text
        appenddirname file-name
        appendfilename file-name
        appendfsync choice everysec always no
        appendonly yes-no
        array-slice-size number 256 65536
        array-sparse-kmax number 0 256
        array-sparse-kmin number 0 256
        auto-aof-rewrite-min-size bytes
        auto-aof-rewrite-percentage number 0 2147483647
        availability-zone text
        backup-sealed-ttl number 0 9223372036854775807
        backupdirname file-name
        bgsave-cpulist text
        bgsave_cpulist text
        bind-source-addr text
        bio-cpulist text
        bio_cpulist text
        bitmap-default-roaring yes-no
        busy-reply-threshold number 0 9223372036854775807
        client-query-buffer-limit bytes 1048576
        cluster-allow-pubsubshard-when-down yes-no
        cluster-allow-reads-when-down yes-no
        cluster-allow-replica-migration yes-no
        cluster-announce-bus-port number 0 65535
        cluster-announce-client-port number 0 65535
        cluster-announce-client-tls-port number 0 65535
        cluster-announce-hostname hostname
        cluster-announce-human-nodename text
        cluster-announce-ip text
        cluster-announce-port number 0 65535
        cluster-announce-tls-port number 0 65535
        cluster-blacklist-ttl number
        cluster-bus-port-protected-mode yes-no
        cluster-compatibility-sample-ratio number 0 100
        cluster-config-file text
        cluster-config-save-behavior choice sync best-effort
        cluster-databases number 1 2147483647
        cluster-enabled yes-no
        cluster-link-sendbuf-limit bytes
        cluster-manual-failover-timeout number 1 2147483647
        cluster-migration-barrier number 0 2147483647
        cluster-node-timeout number 0 9223372036854775807
        cluster-port number 0 65535
        cluster-preferred-endpoint-type choice ip hostname unknown-endpoint
        cluster-replica-no-failover choice yes no if-empty
        cluster-replica-priority number 0 2147483647
        cluster-replica-validity-factor number 0 2147483647
        cluster-require-full-coverage yes-no
        cluster-slave-no-failover choice yes no if-empty
        cluster-slave-validity-factor number 0 2147483647
        cluster-slot-migration-handoff-max-lag-bytes bytes
        cluster-slot-migration-log-max-len number 0 9223372036854775807
        cluster-slot-migration-write-pause-timeout number 0 9223372036854775807
        cluster-slot-stats-enabled flags no yes cpu net mem
        commandlog-execution-slower-than number -1 9223372036854775807
        commandlog-large-reply-max-len number 0 9223372036854775807
        commandlog-large-request-max-len number 0 9223372036854775807
        commandlog-reply-larger-than text
        commandlog-request-larger-than text
        commandlog-slow-execution-max-len number 0 9223372036854775807
        crash-log-enabled yes-no
        crash-memcheck-enabled yes-no
        daemonize yes-no
        databases number 1 2147483647
        dbfilename file-name
        disable-thp yes-no
        dual-channel-replication-enabled yes-no
        dynamic-hz yes-no
        enable-debug-command choice no yes local
        enable-module-command choice no yes local
        enable-protected-configs choice no yes local
        extended-redis-compatibility yes-no
        forkless-infrastructure-enabled yes-no
        forkless-policy choice require-fork prefer-forkless
        gopher-enabled yes-no
        hash-max-listpack-entries number
        hash-max-listpack-value bytes
        hash-max-template-entries number 0 9223372036854775807
        hash-max-ziplist-entries number
        hash-max-ziplist-value bytes
        hash-min-template-entries number 0 9223372036854775807
        hash-rdb-load-max-template-entries number 0 9223372036854775807
        hash-rdb-load-min-template-entries number 0 9223372036854775807
        hash-rdb-load-template-disassembly-threshold number 0 9223372036854775807
        hash-seed text
        hide-user-data-from-log yes-no
        hll-sparse-max-bytes bytes
        hotkeys-sampling-percentage number 1 100
        hotkeys-top-k number 0 1000
        hotkeys-window-seconds number 1 300
        hz number 0 2147483647
        ignore-warnings text
        import-mode yes-no
        io-threads number 1 256
        io-threads-client-types flags all replication-compressed master-compressed replica-compressed replication master replica normal
        io-threads-do-reads yes-no
        jemalloc-bg-thread yes-no
        key-load-delay number -2147483648 2147483647
        key-memory-histograms yes-no
        latency-monitor-threshold number 0 9223372036854775807
        latency-tracking yes-no
        lazyfree-lazy-eviction yes-no
        lazyfree-lazy-expire yes-no
        lazyfree-lazy-server-del yes-no
        lazyfree-lazy-user-del yes-no
        lazyfree-lazy-user-flush yes-no
        lfu-decay-time number 0 2147483647
        lfu-log-factor number 0 2147483647
        list-compress-depth number 0 2147483647
        list-max-listpack-size number -2147483648 2147483647
        list-max-ziplist-entries text
        list-max-ziplist-size number -2147483648 2147483647
        list-max-ziplist-value text
        locale-collate text
        log-format choice legacy logfmt json
        log-timestamp-format choice legacy iso8601 milliseconds
        loglevel choice debug verbose notice warning nothing
        lookahead number 1 2147483647
        lua-replicate-commands yes-no
        lua-time-limit number 0 9223372036854775807
        masterauth text
        masteruser text
        max-new-connections-per-cycle number 1 1000
        max-new-tls-connections-per-cycle number 1 1000
        maxclients number 1 4294967295
        maxclients-reserved number 0 4294967295
        maxmemory bytes
        maxmemory-clients bytes-or-percent
        maxmemory-eviction-tenacity number 0 100
        maxmemory-policy choice volatile-lru volatile-lfu volatile-random volatile-ttl allkeys-lru allkeys-lfu allkeys-random noeviction volatile-lrm allkeys-lrm
        maxmemory-samples number 1 2147483647
        maxmemory-scripts bytes-or-percent
        min-replicas-max-lag number 0 2147483647
        min-replicas-to-write number 0 2147483647
        min-slaves-max-lag number 0 2147483647
        min-slaves-to-write number 0 2147483647
        mptcp yes-no
        no-appendfsync-on-rewrite yes-no
        notify-keyspace-events letters Ag$lshzxeKEtmdnocaSTIVpb
        off-cpu-tracking yes-no
        oom-score-adj choice no yes relative absolute
        pidfile text
        port number 0 65535
        prefetch-batch-max-size number 0 128
        primaryauth text
        primaryuser text
        priority-preemptive-poll-interval-us number 0 2147483647
        proc-title-template text
        propagation-error-behavior choice ignore panic panic-on-replicas
        protected-mode yes-no
        proto-max-bulk-len bytes 1048576
        rdb-del-sync-files yes-no
        rdb-key-save-delay number -2147483648 2147483647
        rdb-save-incremental-fsync yes-no
        rdb-version-check choice strict relaxed
        rdbchecksum yes-no
        rdbcompression choice yes no lzf lz4 zstd
        rdma-completion-vector number -1 1024
        rdma-port number 0 65535
        rdma-rx-size number 65536 16777216
        repl-backlog-size bytes 1
        repl-backlog-ttl number 0 9223372036854775807
        repl-compression text
        repl-disable-tcp-nodelay yes-no
        repl-diskless-load choice disabled on-empty-db swapdb flush-before-load flushdb
        repl-diskless-sync yes-no
        repl-diskless-sync-delay number 0 2147483647
        repl-diskless-sync-max-replicas number 0 2147483647
        repl-mptcp yes-no
        repl-ping-replica-period number 1 2147483647
        repl-ping-slave-period number 1 2147483647
        repl-throttling-enabled yes-no
        repl-timeout number 1 2147483647
        replica-announce-ip text
        replica-announce-port number 0 65535
        replica-announced yes-no
        replica-full-sync-buffer-limit bytes
        replica-ignore-disk-write-errors yes-no
        replica-ignore-maxmemory yes-no
        replica-lazy-flush yes-no
        replica-priority number 0 2147483647
        replica-read-only yes-no
        replica-serve-stale-data yes-no
        requirepass text
        sanitize-dump-payload choice no yes clients
        server-cpulist text
        server_cpulist text
        set-max-intset-entries number
        set-max-listpack-entries number
        set-max-listpack-value number
        set-proc-title yes-no
        shutdown-on-sigint flags default save nosave now force safe failover
        shutdown-on-sigterm flags default save nosave now force safe failover
        shutdown-timeout number 0 2147483647
        slave-announce-ip text
        slave-announce-port number 0 65535
        slave-ignore-maxmemory yes-no
        slave-lazy-flush yes-no
        slave-priority number 0 2147483647
        slave-read-only yes-no
        slave-serve-stale-data yes-no
        slot-migration-max-failover-repl-bytes bytes -1
        slowlog-entry-max-argc number 2 2147483647
        slowlog-entry-max-string-len number 1 9223372036854775807
        slowlog-log-slower-than number -1 9223372036854775807
        slowlog-max-len number 0 9223372036854775807
        socket-mark-id number 0 4294967295
        stop-writes-on-bgsave-error yes-no
        stream-idmp-duration number 1 86400
        stream-idmp-maxsize number 1 10000
        stream-node-max-bytes bytes
        stream-node-max-entries number 0 9223372036854775807
        stream-stats yes-no
        supervised choice upstart systemd auto no
        syslog-enabled yes-no
        syslog-facility choice user local0 local1 local2 local3 local4 local5 local6 local7
        syslog-ident text
        tcp-backlog number 0 2147483647
        tcp-keepalive number 0 2147483647
        timeout number 0 2147483647
        tls-alt-cert-file text
        tls-alt-key-file text
        tls-alt-key-file-pass text
        tls-auth-clients choice no yes optional
        tls-auth-clients-user choice CN URI off
        tls-auto-reload-interval number 0 2147483647
        tls-ca-cert-dir text
        tls-ca-cert-file text
        tls-cert-file text
        tls-ciphers text
        tls-ciphersuites text
        tls-client-cert-file text
        tls-client-key-file text
        tls-client-key-file-pass text
        tls-cluster yes-no
        tls-dh-params-file text
        tls-expected-peer-name text
        tls-groups text
        tls-key-file text
        tls-key-file-pass text
        tls-port number 0 65535
        tls-prefer-server-ciphers yes-no
        tls-protocols text
        tls-replication yes-no
        tls-session-cache-size number 0 2147483647
        tls-session-cache-timeout number 0 2147483647
        tls-session-caching yes-no
        tracking-table-max-keys number
        unixsocket text
        unixsocketgroup text
        unixsocketperm octal
        use-exit-on-panic yes-no
        zset-max-listpack-entries number
        zset-max-listpack-value bytes
        zset-max-ziplist-entries number
        zset-max-ziplist-value bytes
        """

    /// The release lines that `differences` covers, oldest first.
    static let measuredReleases = """
        redis-6.2 redis-7.0 redis-7.2 redis-7.4 redis-8.6 redis-8.8 redis-8.10 redis-8.12 valkey-9.0 valkey-9.1
        valkey-9.2
        """

    /// A setting, the release lines that differ from `values`, and the kind of its value there.
    static let differences = """
        cluster-replica-no-failover redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1 yes-no
        cluster-slave-no-failover redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1 yes-no
        cluster-slot-stats-enabled valkey-9.0,valkey-9.1,valkey-9.2 yes-no
        commandlog-reply-larger-than valkey-9.2 bytes -1
        commandlog-reply-larger-than valkey-9.0,valkey-9.1 number -1 9223372036854775807
        commandlog-request-larger-than valkey-9.2 bytes -1
        commandlog-request-larger-than valkey-9.0,valkey-9.1 number -1 9223372036854775807
        dynamic-hz valkey-9.0,valkey-9.1,valkey-9.2 ignored
        hash-max-listpack-entries redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        hash-max-ziplist-entries redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        io-threads redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12 number 1 128
        io-threads-do-reads redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 ignored
        list-max-ziplist-entries redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 ignored
        list-max-ziplist-value redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 ignored
        log-format valkey-9.0 choice legacy logfmt
        loglevel redis-6.2,redis-7.0 choice debug verbose notice warning
        lua-replicate-commands redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 ignored
        maxmemory-policy redis-6.2,redis-7.0,redis-7.2,redis-7.4,valkey-9.0,valkey-9.1,valkey-9.2 choice volatile-lru volatile-lfu volatile-random volatile-ttl allkeys-lru allkeys-lfu allkeys-random noeviction
        maxmemory-samples redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 1 64
        notify-keyspace-events redis-8.12 letters abcdeghlmnostxzAEIKSTV$
        notify-keyspace-events redis-8.8,redis-8.10 letters acdeghlmnostxzAEIKSTV$
        notify-keyspace-events redis-8.6 letters cdeghlmnostxzAEK$
        notify-keyspace-events valkey-9.2 letters deghlmnpstxzAEK$
        notify-keyspace-events redis-7.0,redis-7.2,redis-7.4,valkey-9.0,valkey-9.1 letters deghlmnstxzAEK$
        notify-keyspace-events redis-6.2 letters deghlmstxzAEK$
        rdbcompression redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1 yes-no
        repl-compression valkey-9.2 choice no yes lz4 zstd
        repl-diskless-load redis-6.2,redis-7.0,redis-7.2,redis-7.4 choice disabled on-empty-db swapdb
        repl-diskless-load valkey-9.0,valkey-9.1,valkey-9.2 choice disabled on-empty-db swapdb flush-before-load
        repl-diskless-load redis-8.6,redis-8.8,redis-8.10,redis-8.12 choice disabled on-empty-db swapdb flushdb
        sanitize-dump-payload valkey-9.2 ignored
        set-max-intset-entries redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        set-max-listpack-entries redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        set-max-listpack-value redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        shutdown-on-sigint redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12 flags default save nosave now force
        shutdown-on-sigterm redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12 flags default save nosave now force
        slot-migration-max-failover-repl-bytes valkey-9.0 bytes
        tls-auth-clients-user redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0 choice CN off
        tracking-table-max-keys redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        unixsocketperm redis-6.2 text
        zset-max-listpack-entries redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        zset-max-ziplist-entries redis-6.2,redis-7.0,redis-7.2,redis-7.4,redis-8.6,redis-8.8,redis-8.10,redis-8.12,valkey-9.0,valkey-9.1,valkey-9.2 number 0 9223372036854775807
        """
}
