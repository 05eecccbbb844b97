package import ClusterModel

/// Every dataset of every shard, and the master that each node replicates from.
package struct Copies: Sendable {
    /// What one Sentinel would do for one group.
    package struct Sentinel: Sendable {
        package let node: NodeName
        package let group: String
        package let master: NodeName
        /// The replica that the Sentinel would promote; nil if none is eligible.
        package let candidate: NodeName?
        /// The master and the replicas that the Sentinel lists.
        package let members: [NodeName]
        package let downAfterMilliseconds: Int
    }

    package internal(set) var sentinels: [Sentinel] = []
    var copies: [NodeName: DataCopy] = [:]
    /// Maps the alternative addresses that replicas and Sentinels use to nodes.
    var aliases: [NodeName: NodeName] = [:]
    /// The pairs of servers in `recorded_link`.
    var recordedLinks: [Set<NodeName>] = []

    /// All datasets, sorted by node address.
    package var all: [DataCopy] { copies.values.sorted { $0.node < $1.node } }

    package init(_ copies: [DataCopy] = []) {
        for copy in copies { self.copies[copy.node] = copy }
    }

    /// The dataset on a node; its `place` is `unknown` if there are no facts about the node.
    package subscript(node: NodeName) -> DataCopy {
        get { copies[node] ?? DataCopy(node: node) }
        set { copies[node] = newValue }
    }

    /// Whether a server, and not a Sentinel or a foreign node, has this address.
    package func contains(_ node: NodeName) -> Bool { copies[node] != nil }

    /// Resolves an alias to the node's address, and returns any other address unchanged.
    package func node(at address: NodeName) -> NodeName { aliases[address] ?? address }

    /// The name of the node at an address that a server uses.
    package func node(at address: Endpoint) -> NodeName { node(at: NodeName(address)) }

    /// The datasets that a full sync from this master would overwrite, sorted by node address.
    package func attachedReplicas(of master: NodeName) -> [DataCopy] {
        // A dataset is large, so only the matches are copied.
        let places = copies.values.indices.filter { copies.values[$0].master == master }
        return places.map { copies.values[$0] }.sorted { $0.node < $1.node }
    }

    /// The direct and indirect replicas of a master, breadth first.
    package func descendants(of master: NodeName) -> [DataCopy] {
        var found: [DataCopy] = []
        var level = [master]
        while !level.isEmpty {
            // Each node has one master, so a loop can only lead back to the start.
            let next = level.flatMap(attachedReplicas).filter { $0.node != master }
            found += next
            level = next.map(\.node)
        }
        return found
    }

    /// A node followed by its upstream masters, nearest first; a replication cycle is traversed once.
    package func chain(from node: NodeName) -> [NodeName] {
        var chain = [node]
        while let next = chain.last.flatMap({ self[$0].master }), !chain.contains(next) { chain.append(next) }
        return chain
    }

    /// The servers that are meant to hold the same data as a node, by their links and by what the Sentinels list.
    package func shard(of node: NodeName) -> [DataCopy] {
        func top(_ node: NodeName) -> NodeName { chain(from: node).last ?? node }
        var known = sentinels.filter { $0.members.contains(node) }.flatMap(\.members)
        // The shard of servers in a replication cycle can't be determined from their links.
        if known.isEmpty, self[top(node)].process?.isMaster == false { known = Array(copies.keys) }
        let tops = Set(([node] + known).map(top))
        return tops.union(tops.flatMap(descendants).map(\.node)).sorted().map { self[$0] }
    }

    /// Another server outside a cluster that may have replaced this master, and is a master or would start as one.
    package func rival(of master: NodeName) -> DataCopy? {
        if sentinels.contains(where: { $0.master == master }) {
            return attachedReplicas(of: master).first(where: \.wasPromoted)
        }
        let group = Set([master] + descendants(of: master).map(\.node))
        let formerPeers = Set(recordedLinks.filter { !$0.isDisjoint(with: group) }.joined())
        let masters = all.filter { $0.node != master && $0.master == nil && $0.place != .unknown }
        return masters.first { $0.wasPromoted || formerPeers.contains($0.node) }
    }

    /// Whether an earlier scan or a log shows that one of two servers has replicated from the other.
    package func wereLinked(_ one: NodeName, and other: NodeName) -> Bool { recordedLinks.contains([one, other]) }

    /// Whether the keys of a dataset survive a full sync from this master.
    ///
    /// A replica that has changed shards leaves its data with its former master.
    package func survival(of copy: DataCopy, under master: DataCopy) -> Containment {
        let own = master.containment(of: copy)
        guard own < .contained, copy.place != .unknown else { return own }
        let isElsewhere = copies.values.contains {
            $0.node != copy.node && $0.master == nil && $0.place == .memory && $0.covers(copy)
                && DatasetComparison(own: $0, other: copy).containmentByCounts == .contained
        }
        return isElsewhere ? .contained : own
    }

    /// Whether the dataset is that of a stopped server, and neither it nor the source is known to contain the other.
    ///
    /// Nothing overwrites such a dataset before its server starts, so the source can serve clients in the meantime.
    package func awaitsDecision(on copy: DataCopy, against source: DataCopy) -> Bool {
        [.rdb, .aof].contains(copy.place) && survival(of: copy, under: source) < .superseded
            && copy.containment(of: source) < .superseded
    }

    /// The dataset that contains all others in the shard, preferring the master's; nil if there is none.
    ///
    /// Datasets that can't be examined are left out.
    package func best(in master: NodeName) -> DataCopy? {
        let members = ([self[master]] + descendants(of: master)).filter { $0.place != .unknown }
        let complete = members.filter { one in
            members.allSatisfy { $0.node == one.node || survival(of: $0, under: one) >= .superseded }
        }
        return complete.first { $0.node == master } ?? successors(
            among: complete.filter { $0.place == .memory }.map(\.node)
        ).first ?? complete.first
    }

    /// The replicas of one shard, in the order in which to promote them.
    ///
    /// A replica with a `noFailoverSetting` comes first only if no other is as current; the user must then choose.
    ///
    /// - Parameter areCurrent: all of them catch up before the failover.
    package func successors(among nodes: [NodeName], areCurrent: Bool = false) -> [DataCopy] {
        let replicas = nodes.map { self[$0] }
        func rank(_ one: DataCopy) -> (Int, Int, Int, NodeName) {
            let lag = areCurrent ? 0 : -(one.position?.offset ?? 0)
            let isFailoverDisabled = one.noFailoverSetting == nil ? 0 : 1
            // Offsets can be compared only under the same replication ID.
            let containsAllOthers =
                areCurrent || replicas.allSatisfy { $0.node == one.node || one.containment(of: $0) >= .superseded }
            return containsAllOthers ? (0, isFailoverDisabled, lag, one.node) : (1, lag, isFailoverDisabled, one.node)
        }
        return replicas.sorted { rank($0) < rank($1) }
    }
}
