import ClusterModel

/// Groups nodes into clusters with union-find: nodes that reply to or gossip about each other belong together.
///
/// A capture may hold several clusters, whose slots and epochs have nothing to do with each other.
struct BusClusters {
    private static let limit = 20_000

    private var parents: [NodeID: NodeID] = [:]
    /// Number of members seen sending, by cluster representative.
    private var senderCounts: [NodeID: Int] = [:]

    /// The representative of this member's cluster.
    func root(of id: NodeID) -> NodeID {
        var root = id
        while let parent = parents[root], parent != root { root = parent }
        return root
    }

    /// Like `root(of:)`, with path compression.
    private mutating func compressPath(_ id: NodeID) -> NodeID {
        guard let parent = parents[id] else { return id }
        let root = root(of: parent)
        if root != parent { parents[id] = root }
        return root
    }

    mutating func noteSender(_ id: NodeID) { senderCounts[root(of: id), default: 0] += 1 }

    /// How many members of its cluster have sent messages.
    func senderCount(inClusterOf id: NodeID) -> Int { senderCounts[root(of: id)] ?? 0 }

    /// Merges two clusters; returns whether they were separate.
    @discardableResult mutating func join(_ first: NodeID, with second: NodeID) -> Bool {
        let kept = compressPath(first)
        let lost = compressPath(second)
        guard kept != lost, parents.count < Self.limit else { return false }
        parents[lost] = kept
        senderCounts[kept, default: 0] += senderCounts.removeValue(forKey: lost) ?? 0
        return true
    }
}
