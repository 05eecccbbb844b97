import ClusterModel

/// Collects fields of INFO and CLUSTER INFO, with or without the titles of their sections.
///
/// Only names that servers use are taken: `password:…` in the prose around them must not become a fact.
struct InfoFields {
    private(set) var entries: [InfoText.Entry] = []
    private var names: Set<String> = []

    static let clusterInfo = "Cluster Info"

    /// How the names in each section begin; the first match wins (`genRedisInfoString` in `server.c`).
    private static let sections: [(title: String, starts: [String])] = [
        ("Cluster", ["cluster_enabled"]),
        ("Replication", ["connected_slaves", "master_", "slave0", "slave_read", "slave_repl", "slave_priority"]),
        ("Replication", ["role", "repl_backlog", "second_repl", "min_slaves", "replica_", "replicas_"]),
        ("Clients", ["connected_clients", "cluster_connections", "maxclients", "client_recent", "client_longest"]),
        ("Clients", ["client_biggest", "blocked_clients", "tracking_clients", "pubsub_clients", "clients_in"]),
        ("Clients", ["watching_clients", "total_watched", "total_blocking", "paused_"]),
        (clusterInfo, ["cluster_", "total_cluster_links"]),
        (
            "Server",
            ["redis_", "valkey_", "server_", "arch_bits", "multiplexing_api", "process_", "run_id", "tcp_port"]
        ),
        ("Server", ["uptime_in", "hz", "configured_hz", "executable", "config_file", "io_threads_active"]),
        ("CPU", ["used_cpu"]),
        ("Memory", ["used_memory", "total_system_memory", "maxmemory", "allocator_", "rss_overhead", "mem_"]),
        ("Memory", ["number_of_", "active_defrag_running", "lazyfree"]),
        ("Persistence", ["loading", "async_loading", "current_cow", "current_fork", "current_save", "rdb_", "aof_"]),
        ("Stats", ["total_", "instantaneous_", "rejected_connections", "sync_", "expired_", "expire_", "evicted_"]),
        ("Stats", ["keyspace_", "pubsub", "latest_fork", "migrate_", "slave_expires", "active_defrag", "tracking_"]),
        ("Stats", ["unexpected_error", "io_threaded", "client_query_buffer", "client_output_buffer", "eventloop_"]),
        ("Stats", ["acl_access_denied", "current_eviction", "dump_payload", "reply_buffer"]),
        ("Commandstats", ["cmdstat_"]), ("Errorstats", ["errorstat_"]), ("Latencystats", ["latency_percentiles"]),
        ("Sentinel", ["sentinel_"]),
    ]

    /// Names that end in a number.
    private static let lists = [("slave", "Replication"), ("db", "Keyspace"), ("master", "Sentinel")]

    /// The fields among the words of a line: its first word, or all if lines were joined.
    static func all(in tokens: [Substring]) -> [InfoText.Entry] {
        let found = tokens.compactMap(entry)
        let isListed = tokens.first.flatMap(entry) != nil || tokens.first == "#" || tokens.first == "-"
        return isListed || found.count >= 3 ? found : []
    }

    /// Whether a line belongs to INFO although it has no field that is kept: a title, or an unknown field.
    static func skips(_ tokens: [Substring]) -> Bool {
        guard let first = tokens.first else { return false }
        return first.hasPrefix("#") && tokens.count <= 3 || first.dropLast().contains(":")
            || tokens.count == 1
                && (first.hasSuffix(":") && first.contains("_") || sections.contains { $0.title == first })
    }

    private static func entry(_ word: Substring) -> InfoText.Entry? {
        guard let colon = word.firstIndex(of: ":") else { return nil }
        let name = String(word[..<colon])
        let value = word[colon...].dropFirst()
        guard !value.isEmpty || name == "config_file", !value.hasEllipsis,
            name.utf8.allSatisfy(isNameByte)
        else { return nil }
        let mayBeSecret = ["pass", "secret", "token", "_auth", "_url", "_uri", "pwd"].contains(where: name.mentions)
        guard !mayBeSecret || value.isNumber && name.hasPrefix("acl_") || value.contains("=") && name.contains("stat_")
        else { return nil }
        let title =
            lists.first {
                name.utf8.starts(with: $0.0.utf8) && name.dropFirst($0.0.count).isNumber && value.contains("=")
            }?.1
            ?? sections.first { $0.starts.contains { name.utf8.starts(with: $0.utf8) } }?.title
        return title.map {
            InfoText.Entry(
                section: $0,
                field: name,
                value: String(value.utf8.count > 1000 ? value.prefix(1000) : value)
            )
        }
    }

    private static func isNameByte(_ byte: UInt8) -> Bool {
        byte.isDigit || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20) || "_-|.".utf8.contains(byte)
    }

    /// Whether the field was already seen or is the first of INFO, which means that a new reply has begun.
    func repeats(_ entry: InfoText.Entry) -> Bool { names.contains(entry.field) || entry.field == "redis_version" }

    /// Removes a limit or slot count on an unterminated last line: with digits missing, it would look like a fault.
    mutating func removeCutLimit(atEndOf text: String) {
        guard let last = entries.last, text.hasSuffix("\(last.field):\(last.value)") else { return }
        let isCutCount = last.field == "cluster_slots_assigned" && "1638".hasPrefix(last.value)
        if isCutCount || ["maxmemory", "maxclients"].contains(last.field) { entries.removeLast() }
    }

    mutating func add(_ entry: InfoText.Entry) {
        guard entries.count < InfoText.maxEntries else { return }
        names.insert(entry.field)
        entries.append(entry)
    }
}
