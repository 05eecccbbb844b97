package import ClusterModel

/// A server's counters of legitimately removed keys.
package struct KeyLosses: Sendable {
    /// These commands may name many keys; a loss beyond this many per call is not the clients' doing.
    private static let keysOfOneCall = 1_000
    private static let removingMany: Set<String> = ["del", "unlink"]
    private static let removingOne: Set<String> = [
        "getdel", "delex", "delifeq", "rename", "renamenx", "move", "lpop", "rpop", "lmpop", "blpop", "brpop", "blmpop",
        "lrem", "ltrim", "lmove", "blmove", "rpoplpush", "brpoplpush", "spop", "srem", "smove", "hdel", "hgetdel",
        "zrem",
        "zpopmin", "zpopmax", "bzpopmin", "bzpopmax", "zmpop", "bzmpop", "zremrangebyrank", "zremrangebyscore",
        "zremrangebylex", "sinterstore", "sdiffstore", "sunionstore", "zinterstore", "zdiffstore", "zunionstore",
        "zrangestore", "expire", "pexpire", "expireat", "pexpireat",
    ]

    var expired = 0
    var evicted = 0
    /// Keys that the commands of clients may have removed.
    var removals = 0
    var flushes = 0

    package init() {}

    package init(_ info: InfoText) {
        expired = info.integer("expired_keys") ?? 0
        evicted = info.integer("evicted_keys") ?? 0
        for entry in info.entries(in: "commandstats") {
            guard let name = entry.field.split(separator: "_", maxSplits: 1).last.map(String.init) else { continue }
            let calls = InfoPairs(entry.value).integer("calls") ?? 0
            if Self.removingOne.contains(name) { removals = removals.plus(calls) }
            if Self.removingMany.contains(name) { removals = removals.plus(calls.times(Self.keysOfOneCall)) }
            if name == "flushall" || name == "flushdb" { flushes = flushes.plus(calls) }
        }
    }

    /// Upper bound on the keys removed since then by expiry, eviction and the commands of clients.
    package func upperBound(since before: KeyLosses) -> Int {
        // Counters reset on restart.
        func rise(_ count: KeyPath<KeyLosses, Int>) -> Int {
            let (old, new) = (before[keyPath: count], self[keyPath: count])
            return new < old ? new : new - old
        }
        if rise(\.flushes) > 0 { return .max }
        // A limit that a repair has set evicts keys, too: only a node that did so before is excused.
        let evictions = before.evicted > 0 ? rise(\.evicted) : 0
        return rise(\.expired).plus(evictions).plus(rise(\.removals))
    }
}
