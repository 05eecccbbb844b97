package import ClusterModel

/// A server's counters of legitimately removed keys.
package struct KeyRemovalCounters: Sendable {
    /// The most keys that one DEL or UNLINK is assumed to remove.
    private static let maxKeysPerCall = 1_000
    private static let multiKeyRemovals: Set<String> = ["del", "unlink"]
    private static let singleKeyRemovals: Set<String> = [
        "getdel", "delex", "delifeq", "rename", "renamenx", "move", "lpop", "rpop", "lmpop", "blpop", "brpop", "blmpop",
        "lrem", "ltrim", "lmove", "blmove", "rpoplpush", "brpoplpush", "spop", "srem", "smove", "hdel", "hgetdel",
        "zrem",
        "zpopmin", "zpopmax", "bzpopmin", "bzpopmax", "zmpop", "bzmpop", "zremrangebyrank", "zremrangebyscore",
        "zremrangebylex", "sinterstore", "sdiffstore", "sunionstore", "zinterstore", "zdiffstore", "zunionstore",
        "zrangestore", "expire", "pexpire", "expireat", "pexpireat",
    ]

    var expired = 0
    package var evicted = 0
    /// Calls that remove at most one key.
    var removals = 0
    /// Calls of DEL and UNLINK; in a cluster the keys of one call are in one slot.
    var deletions = 0
    var flushes = 0

    var hasRemovals: Bool { removals > 0 || deletions > 0 }

    /// Whether a client has run a command that may remove keys.
    package var hasClientRemovals: Bool { hasRemovals || hasFlushes }

    package init() {}

    /// Reads the `stats` and `commandstats` sections of INFO.
    package init(_ info: InfoText) { self.init(info, commandStats: info.entries(in: "commandstats")) }

    init(_ info: InfoText, commandStats: [InfoText.Entry]) {
        // A hash is deleted when its last field expires.
        expired = (info.integer("expired_keys") ?? 0).plus(
            info.integer("expired_subkeys") ?? info.integer("expired_fields") ?? 0
        )
        evicted = info.integer("evicted_keys") ?? 0
        for entry in commandStats {
            guard let name = entry.field.split(separator: "_", maxSplits: 1).last.map(String.init) else { continue }
            let calls = InfoPairs(entry.value).integer("calls") ?? 0
            // Module commands have a dot in their name.
            if Self.singleKeyRemovals.contains(name) || name.contains(".") { removals = removals.plus(calls) }
            if Self.multiKeyRemovals.contains(name) { deletions = deletions.plus(calls) }
            if name == "flushall" || name == "flushdb" { flushes = flushes.plus(calls) }
        }
    }

    /// The increase of each counter.
    package func since(_ before: KeyRemovalCounters) -> KeyRemovalCounters {
        var rise = self
        // Counters reset on restart.
        for count in [\KeyRemovalCounters.expired, \.evicted, \.removals, \.deletions, \.flushes]
        where self[keyPath: count] >= before[keyPath: count] {
            rise[keyPath: count] -= before[keyPath: count]
        }
        // A limit set by a repair can cause evictions, so they are legitimate only if the node evicted before.
        if before.evicted == 0 { rise.evicted = 0 }
        return rise
    }

    package static func + (left: KeyRemovalCounters, right: KeyRemovalCounters) -> KeyRemovalCounters {
        var sum = left
        for count in [\KeyRemovalCounters.expired, \.evicted, \.removals, \.deletions, \.flushes] {
            sum[keyPath: count] = left[keyPath: count].plus(right[keyPath: count])
        }
        return sum
    }

    /// The number of keys that were removed if each call removed one key.
    package var singleKeyTotal: Int { expired.plus(evicted).plus(removals).plus(deletions) }
    /// Whether a client has emptied a database.
    package var hasFlushes: Bool { flushes > 0 }

    /// Whether expiry, eviction and the commands of clients can account for this many missing keys.
    package func explains(_ missing: Int) -> Bool {
        flushes > 0 || missing <= expired.plus(evicted).plus(removals).plus(deletions.times(Self.maxKeysPerCall))
    }

    /// Like `explains(_:)`, for the number of keys missing from each of several slots.
    package func explains(bySlot missing: [Int]) -> Bool {
        let left = missing.sorted(by: >).dropFirst(deletions).reduce(0) { $0.plus($1) }
        return flushes > 0 || left <= expired.plus(evicted).plus(removals)
    }
}
