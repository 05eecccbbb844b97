import ClusterModel
package import Deployment
package import Facts
package import Rules
package import Samples

/// The nodes of a cluster or a replication group with their key figures, for `status`, reports and the watch.
package struct NodeTable: Sendable {
    /// A node at its place in the table.
    struct Entry {
        let node: Server
        /// 0 for the first node of a shard, 1 for its replicas, and 2 or more for chained replicas.
        let depth: Int
    }

    /// Sorted by first slot, then by address; Sentinels come last.
    package private(set) var nodes: [Server]
    let labels: NodeLabels

    /// The most nodes that fit on a screen together with other output.
    static let screenful = 12

    /// Creates the table from the replies of nodes, without a fact store.
    package init(_ sample: LiveSample, labels: NodeLabels) {
        self.init(nodes: Server.all(in: sample), labels: labels)
    }

    /// Creates the table from the facts of an examination.
    ///
    /// - Throws: `DatabaseError` if the store cannot be read.
    package init(_ store: FactStore, labels: NodeLabels) throws {
        self.init(nodes: try store.read { try Server.allWithReplies(in: $0) }, labels: labels)
    }

    init(nodes: [Server], labels: NodeLabels) {
        let keys = nodes.map { node in
            (node.role == .sentinel ? Int.max : node.listedSlots?.first { _ in true } ?? HashSlot.count, node.address)
        }
        self.nodes = nodes.indices.sorted { keys[$0] < keys[$1] }.map { nodes[$0] }
        self.labels = labels
        measureLags()
    }

    /// Replaces the figures with those of newer replies from the same nodes.
    ///
    /// - Parameter rates: the measured commands per second, by address.
    package mutating func update(with sample: LiveSample, rates: [String: Double]) {
        let replies = Dictionary(grouping: sample.nodes, by: \.name)
        for (index, node) in nodes.enumerated() where node.connection != nil {
            nodes[index].update(replies[node.name]?.first?.info, view: nil)
            // A poll lists no clients, and uses one connection.
            if replies[NodeName(node.address)]?.first?.details == nil { nodes[index].ownConnections = 1 }
            // The first round of a watch has only the rates of its scan.
            guard !rates.isEmpty else { continue }
            nodes[index].measuredRate = rates[node.address].flatMap { Int(exactly: $0.rounded()) }
        }
        measureLags()
    }

    private mutating func measureLags() {
        let byAddress = Dictionary(grouping: nodes, by: \.address)
        for (index, node) in nodes.enumerated() {
            nodes[index].measureLag(behind: node.master.flatMap { byAddress[$0]?.first })
        }
    }

    /// Each master followed by its replicas and the failed masters that it has replaced; other nodes stand alone.
    var shards: [[Entry]] {
        let successors = nodes.probableSuccessors
        let successor = successors.count == 1 ? successors.first : nil
        let parents = nodes.map { $0.wasReplaced ? $0.master ?? successor : $0.role == .replica ? $0.master : nil }
        let children = Dictionary(grouping: nodes.indices) { parents[$0] }
        var placed: Set<Int> = []
        // The second pass finds replicas whose master is unknown, and replicas that replicate from each other.
        return ((children[nil] ?? []) + nodes.indices).compactMap { root in
            var shard: [Entry] = []
            var pending = [(index: root, depth: 0)]
            while let (index, depth) = pending.popLast() {
                guard placed.insert(index).inserted else { continue }
                shard.append(Entry(node: nodes[index], depth: depth))
                pending += (children[nodes[index].address] ?? []).reversed().map { ($0, depth + 1) }
            }
            return shard.isEmpty ? nil : shard
        }
    }

    var impact: ClientImpact { ClientImpact(nodes: nodes) }

    /// The numbers of slots without a master, with a master that does not serve them, and with several masters.
    ///
    /// Nil outside a cluster.
    var slotCounts: (unassigned: Int, unavailable: Int, disputed: Int)? {
        guard nodes.contains(where: { $0.listedSlots != nil }) else { return nil }
        var assigned = SlotSet()
        var disputed = SlotSet()
        for slots in nodes.filter(\.ownsSlots).compactMap(\.listedSlots) {
            disputed.formUnion(assigned.intersection(slots))
            assigned.formUnion(slots)
        }
        let impact = impact
        let unassigned = assigned.isEmpty ? .all : impact.slots { $0.reason == .unassigned }
        let unavailable = impact.slots { $0.isReadable == false }.subtracting(unassigned)
        return (unassigned.count, unavailable.count, disputed.count)
    }
}
