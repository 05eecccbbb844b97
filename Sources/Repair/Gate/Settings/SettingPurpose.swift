import ClusterModel

/// What a setting governs, which determines the effects of changing it.
///
/// The lists cover the settings that the stock rules and procedures change. Changing any other setting is never safe.
package enum SettingPurpose: CaseIterable {
    /// Who can connect and authenticate.
    case access
    /// The credentials that a replica sends to its master.
    case replicationLogin
    /// Limits and timeouts that may decide whether a replica can sync.
    case replication
    /// The address that a cluster node announces, and that the other nodes save in nodes.conf.
    case announcement
    /// Whether a replica can be elected.
    case election
    /// Which keys are evicted.
    case eviction
    /// Whether and how the data is written to disk.
    case persistence
    /// Where the data is written.
    case fileLocation
    /// Behaviour that affects neither stored data nor replication links.
    case local

    /// Nil for a setting that rcdoctor does not know.
    package init?(of name: String) {
        let name = ConfigName.canonical(name)
        guard
            let purpose = Self.isEncodingThreshold(name)
                ? .local : Self.allCases.first(where: { $0.names.contains(name) })
        else { return nil }
        self = purpose
    }

    /// Whether a setting limits the size of values in a compact encoding.
    static func isEncodingThreshold(_ name: String) -> Bool {
        ["-max-listpack-", "-max-ziplist-", "-max-intset-"].contains(where: name.contains)
    }

    private var names: [String] {
        switch self {
        case .access:
            [
                "requirepass", "protected-mode", "acl-pubsub-default", "bind", "port", "tls-port", "tls-auth-clients",
                "tls-cluster", "tls-replication", "tls-cert-file", "tls-key-file", "tls-ca-cert-file", "tls-protocols",
                "tls-ciphers", "tls-ciphersuites",
            ]
        case .replicationLogin: ["masterauth", "masteruser"]
        case .replication:
            [
                "maxmemory", "maxmemory-clients", "maxclients", "client-output-buffer-limit",
                "client-query-buffer-limit", "proto-max-bulk-len", "timeout", "tcp-keepalive", "repl-backlog-size",
                "repl-backlog-ttl", "repl-timeout", "repl-ping-replica-period", "repl-diskless-load",
                "repl-diskless-sync", "repl-diskless-sync-delay", "dual-channel-replication-enabled",
                "replica-announced", "replica-ignore-maxmemory",
                "cluster-link-sendbuf-limit", "cluster-allow-replica-migration", "cluster-migration-barrier",
            ]
        case .announcement:
            [
                "cluster-announce-ip", "cluster-announce-hostname", "cluster-announce-port",
                "cluster-announce-tls-port", "cluster-announce-bus-port",
            ]
        case .election: ["cluster-replica-no-failover", "cluster-replica-validity-factor", "replica-priority"]
        case .eviction: ["maxmemory-policy", "maxmemory-samples", "import-mode"]
        case .persistence:
            [
                "appendonly", "appendfsync", "save", "stop-writes-on-bgsave-error", "no-appendfsync-on-rewrite",
                "auto-aof-rewrite-percentage", "auto-aof-rewrite-min-size", "aof-use-rdb-preamble", "rdbcompression",
            ]
        case .fileLocation: ["dir", "dbfilename"]
        case .local:
            [
                "min-replicas-to-write", "min-replicas-max-lag", "replica-read-only", "replica-serve-stale-data",
                "cluster-node-timeout", "cluster-require-full-coverage", "cluster-allow-reads-when-down",
                "cluster-allow-pubsubshard-when-down", "cluster-preferred-endpoint-type", "cluster-slot-stats-enabled",
                "slowlog-log-slower-than", "slowlog-max-len", "latency-monitor-threshold", "notify-keyspace-events",
                "lua-time-limit", "busy-reply-threshold", "activedefrag", "lazyfree-lazy-eviction",
                "lazyfree-lazy-expire", "replica-lazy-flush", "shutdown-timeout", "replica-announce-ip",
                "replica-announce-port",
            ]
        }
    }
}
