import ClusterModel

/// A value of `maxmemory-policy`.
package struct EvictionPolicy: Sendable {
    /// Which keys may be evicted, from the fewest to the most.
    package enum Scope: Comparable {
        case none, keysWithTTL, all
    }

    package let scope: Scope

    /// - Parameter name: nil for the default.
    package init(name: String?) {
        scope = name == nil || name == "noeviction" ? .none : name?.hasPrefix("volatile") == true ? .keysWithTTL : .all
    }
}

/// The keys of a server, its memory in bytes, and what it does when that is full.
extension Server {
    /// The number of keys in all databases.
    package var keys: Int { info?.databases.values.reduce(0) { $0.plus(max(0, $1)) } ?? 0 }
    /// `keys`; nil unless the node has reported its memory too, as a Sentinel and most pasted replies don't.
    package var reportedKeys: Int? { memory == nil ? nil : keys }
    /// Whether the server has reported that it has no keys.
    package var isEmpty: Bool { info?.databases.isEmpty == true }
    package var hasKeys: Bool { info?.databases.isEmpty == false }
    /// The numbers of the databases that have keys, sorted.
    package var usedDatabases: [Int] { info?.databases.keys.sorted() ?? [] }
    package var hasKeysOutsideDatabase0: Bool { usedDatabases.contains { $0 != 0 } }
    package var hasOnlyExpiringKeys: Bool { keys > 0 && expiringKeys >= keys }
    /// Whether the server has hash fields with a TTL, which older RDB formats can't hold.
    package var hasHashFieldTTLs: Bool {
        keyspaceTotal("subexpiry") > 0 || keyspaceTotal("keys_with_volatile_items") > 0
    }
    private var expiringKeys: Int { keyspaceTotal("expires") }

    private func keyspaceTotal(_ field: String) -> Int {
        (info?.entries(in: "keyspace") ?? []).reduce(0) { $0.plus(InfoPairs($1.value).integer(field) ?? 0) }
    }

    package var memory: Int? { figure("used_memory") }
    /// The memory that counts towards `maxmemory`.
    package var countedMemory: Int { (memory ?? 0).minus(figure("mem_not_counted_for_evict") ?? 0) }
    package var datasetMemory: Int { figure("used_memory_dataset") ?? countedMemory }
    var residentMemory: Int { figure("used_memory_rss") ?? 0 }
    /// The RAM of its host; 0 if unknown.
    package var systemMemory: Int { figure("total_system_memory") ?? 0 }
    package var lastForkMilliseconds: Int { (figure("latest_fork_usec") ?? 0) / 1_000 }

    /// The memory limit, which INFO shows even where CONFIG GET is denied; nil if there is none.
    package var maxMemory: Int? {
        (settings["maxmemory"].flatMap(SettingText.bytes) ?? figure("maxmemory")).flatMap { $0 > 0 ? $0 : nil }
    }

    package var showsMemoryLimit: Bool { info?["maxmemory"] != nil }
    package var isAtMemoryLimit: Bool { memory != nil && countedMemory >= maxMemory ?? .max }
    package var isNearlyFull: Bool { maxMemory.map { countedMemory > $0 / 10 * 9 } == true }

    // MARK: - Eviction

    package var evictionPolicyName: String? {
        settings["maxmemory-policy"] ?? info?["maxmemory_policy"] ?? self["maxmemory-policy"]
    }

    package var evictionPolicy: EvictionPolicy { EvictionPolicy(name: evictionPolicyName) }

    /// The keys that the server evicts once its memory is full; without a limit, it never is.
    package var evictableKeys: EvictionPolicy.Scope { maxMemory == nil ? .none : evictionPolicy.scope }

    /// Whether the server can make room at its memory limit; otherwise it rejects writes there.
    package var hasEvictableKeys: Bool {
        switch evictableKeys {
        case .none: false
        case .keysWithTTL: expiringKeys > 0
        case .all: keys > 0
        }
    }

    /// Whether the server has keys and a limit, and would evict any key that gets a TTL.
    package var mayEvictKeys: Bool { evictableKeys != .none && keys > 0 }

    package var evictedKeys: Int { figure("evicted_keys") ?? 0 }

    /// Whether the server is a cache, whose clients expect that any key may disappear.
    ///
    /// A report calls a server a cache if most keys expire. That is too little to give up the other keys unasked.
    package var mayLoseAnyKey: Bool { evictableKeys == .all || hasOnlyExpiringKeys }

    /// Whether the keys look like a cache: the server may evict any key, or most of them expire.
    var isCache: Bool { evictionPolicy.scope == .all || expiringKeys.times(2) > keys }

    // MARK: - The replication backlog

    package var hasBacklog: Bool { hasCounted("repl_backlog_active") }
    package var backlogSize: Int { figure("repl_backlog_size") ?? 0 }
    package var backlogMemory: Int { figure("mem_replication_backlog") ?? 0 }

    /// Whether the first sync would make a server evict keys that does not do so already.
    ///
    /// That sync creates the replication backlog, which counts against maxmemory until `repl-backlog-ttl` has passed.
    package var evictsForBacklog: Bool {
        guard isMaster, hasEvictableKeys, !hasBacklog, backlogSize > 0, let maxMemory else { return false }
        let isEvicting = evictedKeys > 0 && isNearlyFull
        // The allocator rounds up by as much as a quarter.
        return !isEvicting && countedMemory.plus(backlogSize).plus(backlogSize / 4) > maxMemory
    }
}
