import Synchronization

/// Limits how many nodes get queries whose replies grow with the cluster; asking all would cost quadratic time.
final class LargeReplyQuotas: Sendable {
    /// The largest cluster in which every node is asked for CLUSTER LINKS.
    static let smallCluster = 64
    /// The budget of node entries across all replies of one kind; each takes about 2 kB until it is stored.
    private static let entries = 8_000

    private let asked = Mutex((maps: 0, links: 0))

    /// Whether to ask a node where it sends clients (CLUSTER SLOTS and SHARDS): true for the first 4 to 16.
    func reserveSlotMapQuery(clusterSize: Int) -> Bool {
        asked.withLock { asked in
            asked.maps += 1
            return asked.maps <= Self.share(clusterSize, most: 16)
        }
    }

    /// Whether to ask a node for its bus links: true in a small cluster, and else for the first 4 to 32.
    func reserveLinksQuery(clusterSize: Int) -> Bool {
        if clusterSize <= Self.smallCluster { return true }
        return asked.withLock { asked in
            asked.links += 1
            return asked.links <= Self.share(clusterSize, most: 32)
        }
    }

    private static func share(_ clusterSize: Int, most: Int) -> Int { min(most, max(4, entries / max(1, clusterSize))) }
}
