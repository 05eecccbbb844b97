import ClusterModel

/// A value of `maxmemory-policy`.
struct EvictionPolicy: Sendable {
    /// Which keys may be evicted, from the fewest to the most.
    enum Scope: Comparable {
        case none, keysWithTTL, all
    }

    let scope: Scope

    /// - Parameter name: nil for the default.
    init(name: String?) {
        scope = name == nil || name == "noeviction" ? .none : name?.hasPrefix("volatile") == true ? .keysWithTTL : .all
    }
}

/// How long a server keeps its keys: through a restart, and when its memory is full.
extension ServerState {
    var writesAOF: Bool { value(of: "appendonly").map { $0 == "yes" } ?? (info.integer("aof_enabled") == 1) }

    /// False if the settings are unknown.
    var hasSavePoints: Bool { value(of: "save")?.isEmpty == false }

    /// Whether the server is known to write its RDB file when a service manager stops it.
    var savesAtShutdown: Bool { hasSettings && ShutdownBehavior(value: value(of:)).savesRDB }

    /// Whether the server is known to write its RDB file at save points or when a signal stops it.
    var savesRDB: Bool {
        guard let savePoints = value(of: "save") else { return false }
        return !savePoints.isEmpty
            || ShutdownBehavior.settingNames.contains { ShutdownBehavior(options: $0, value: value(of:)).savesRDB }
    }

    /// The keys that the server evicts once its memory is full; without a limit, it never is.
    var evictableKeys: EvictionPolicy.Scope { hasMemoryLimit ? evictionPolicy.scope : .none }

    var expiringKeys: Int {
        info.entries(in: "keyspace").reduce(0) { $0.plus(InfoPairs($1.value).integer("expires") ?? 0) }
    }

    var hasOnlyExpiringKeys: Bool { keys > 0 && expiringKeys >= keys }

    /// Whether the server is a cache, whose clients expect that any key may disappear.
    ///
    /// A report calls a server a cache if most keys expire. That is too little to give up the other keys unasked.
    var mayLoseAnyKey: Bool { evictableKeys == .all || hasOnlyExpiringKeys }
}
