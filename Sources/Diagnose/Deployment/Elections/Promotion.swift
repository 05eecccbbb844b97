package import ClusterModel
package import GRDB

/// The replicas that were promoted in place of masters that are still down.
package struct Promotion: Sendable, Hashable {
    package let successors: [NodeName]
    /// Whether the successors are inferred, because no server records which master it has replaced.
    package let isInferred: Bool

    /// Returns nil if no master that is down has been replaced, or if the successors are unknown.
    ///
    /// - Throws: `DatabaseError`.
    package init?(_ db: Database, nodes: [Server]) throws {
        let replaced = nodes.filter(\.wasReplaced)
        let recorded = replaced.compactMap(\.master)
        isInferred = replaced.isEmpty || recorded.count < replaced.count
        let addresses =
            if !isInferred {
                recorded
            } else if replaced.isEmpty {
                try String.fetchAll(db, sql: Self.promotedBySentinels)
            } else {
                try Server.allWithReplies(in: db).probableSuccessors
            }
        guard !addresses.isEmpty else { return nil }
        successors = addresses.map { NodeName($0) }
    }

    /// After a failover, a Sentinel lists the old master as a new replica, from which it has had no reply yet.
    private static let promotedBySentinels = """
        SELECT DISTINCT m.master FROM sentinel_master AS m
        JOIN sentinel_replica AS r ON r.node = m.node AND r.name = m.name AND r.heard = 0
        JOIN absent_member AS a ON a.node = r.replica
        JOIN replication AS p ON p.node = m.master AND p.role = 'master' AND trim(p.replid2, '0') <> ''
        WHERE m.config_epoch > 0 ORDER BY m.master
        """
}

extension [Server] {
    /// The masters that were promoted and have fewer replicas than another; empty unless one fits each replaced master.
    package var probableSuccessors: [String] {
        let sizes = Dictionary(grouping: filter { $0.role == .replica }, by: \.master).mapValues(\.count)
        let owners = filter(\.ownsSlots)
        let largest = sizes.values.max() ?? 0
        let candidates = owners.filter {
            $0.wasPromoted && (owners.count == 1 || sizes[$0.address, default: 0] < largest)
        }
        return candidates.count == count(where: \.wasReplaced) ? candidates.map(\.address) : []
    }
}
