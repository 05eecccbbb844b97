import ClusterModel
package import RESP

/// Detects hidden keys by comparing the sum of all slots' key counts with DBSIZE.
///
/// Redis 8.6.2 and 8.8.0 reply to COUNTKEYSINSLOT with 0, and leave keys out of SCAN, for a slot that they neither own
/// nor import. So a count of 0 alone proves nothing.
package enum HiddenKeys {
    /// One transaction for the selected database, so that clients can't change the counts in between.
    package static let commands =
        [RESPCommand("MULTI"), RESPCommand("DBSIZE"), RESPCommand("CLUSTER", "INFO")]
        + (0..<HashSlot.count).map { RESPCommand("CLUSTER", "COUNTKEYSINSLOT", .number($0)) } + [RESPCommand("EXEC")]

    /// Whether an atomic slot migration hides keys on purpose, until it has ended and its source has deleted them.
    package static func areExpected(clusterInfo: RESPValue) -> Bool {
        InfoText(clusterInfo.string ?? "").entries.contains { $0.field.contains("migration_active") && $0.value != "0" }
    }

    /// Returns the number of keys that are not counted in any slot; nil if a command was refused.
    ///
    /// - Parameter reply: the reply to the EXEC that ends `commands`.
    package static func count(_ reply: RESPValue) -> Int? {
        guard let replies = reply.array, replies.count == HashSlot.count + 2, let total = replies[0].integer else {
            return nil
        }
        if areExpected(clusterInfo: replies[1]) { return 0 }
        let counts = replies.dropFirst(2).compactMap(\.integer)
        return counts.count == HashSlot.count ? max(0, counts.reduce(Int(total)) { $0.minus(Int($1)) }) : nil
    }
}
