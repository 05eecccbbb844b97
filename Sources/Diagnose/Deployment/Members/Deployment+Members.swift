package import ClusterModel
import Facts

/// The members of a cluster or a replication group, as the nodes that responded describe them.
extension Deployment {
    /// Names of all nodes that reported a view of the cluster.
    package var namesWithClusterView: [NodeName] {
        queried.filter { $0.isExamined && $0.view != nil }.map(\.name)
    }

    /// The nodes that responded and know at least one other node.
    package var clusterMembers: [Server] {
        queried.filter { $0.isExamined && ($0.view?.nodes.count ?? 0) > 1 }
    }

    /// Servers that may become each other's master: the cluster's members, or else all that responded except Sentinels.
    package var servers: [Server] {
        clusterMembers.isEmpty ? queried.filter { $0.isExamined && !$0.isSentinel } : clusterMembers
    }

    /// The servers whose settings should equal those of a server: its cluster, or else its replication group.
    package func peers(of server: Server) -> [Server] {
        server.view == nil ? copies.shard(of: server.name).compactMap { running($0.node) } : servers
    }

    /// The cluster members that report themselves as masters, with or without slots; empty outside of a cluster.
    package var masters: [Server] { clusterMembers.filter { $0.isClusterMaster } }

    /// The nodes that run as masters in cluster mode, including those that know no other node, sorted by name.
    package var clusterMasters: [Server] {
        responders.filter { $0.clusterID != nil && $0.isMaster }.sorted { $0.name < $1.name }
    }

    /// Whether some node has reported a view of a cluster.
    package var isCluster: Bool { queriedIndices.contains { nodes[$0].view != nil } }

    /// Whether some slots of a cluster are not served.
    package var hasClusterOutage: Bool {
        claimedSlots.count < HashSlot.count || clusterMembers.contains(where: \.isClusterDown)
    }

    /// The masters with slots that some nodes flag as failing.
    package var suspectedMasters: [NodeName] {
        electorate.owners.filter { $0.flags.failed > 0 || $0.flags.suspected > 0 }.map(\.name)
    }

    /// Known masters that did not report their own view; slot ownership is never decided from a partial view.
    ///
    /// A failed master that was replaced owns no slots, and returns as a replica of its successor.
    package var unseenMasters: [NodeName] {
        let seen = Set(queried.compactMap(\.id))
        let claimed = claimedSlots
        var missing: Set<NodeName> = []
        for view in queried.compactMap(\.view) {
            for line in view.nodes
            where line.isMaster && !seen.contains(line.id) && !line.flags.contains(.handshake)
                && !(line.flags.contains(.fail) && line.slots.subtracting(claimed).isEmpty)
            {
                missing.insert(NodeName(line.endpoint?.description ?? line.id.text))
            }
        }
        return missing.sorted()
    }

    /// The slots that the running members claim for themselves.
    var claimedSlots: SlotSet { masters.reduce(SlotSet()) { $0.union($1.slots) } }

    /// The masters with slots that were not reached and may be running: a timeout, unlike a refusal, proves nothing.
    package var unreachedOwners: [ClusterNode] {
        let excluded = Set(scan.absentMembers.filter { !$0.mayServe || $0.reason == .replaced }.map(\.id))
        let connected = Set(queried.filter { $0.acceptsConnections }.map(\.endpoint))
        return slotOwners.filter {
            name(of: $0.id) == nil && !excluded.contains($0.id.text)
                && $0.endpoint.map(connected.contains) != true
        }
    }

    /// Whether at least half of the masters may be running on the other side of a network partition.
    package var mayBePartitioned: Bool { !hasMajority && unreachedOwners.count * 2 >= max(1, slotOwners.count) }

    /// Whether neither a running node nor the files of a stopped one show cluster mode.
    package var isOutsideCluster: Bool {
        scan.isOutsideCluster && hosts.stoppedClusterNodes.isEmpty
    }

    /// The servers that reject rcdoctor's password, or require one.
    package var lockedNodes: [Server] {
        queried.filter { $0.connection == .wrongPassword || $0.connection == .noPassword }
    }

    /// Another master that claims some of this node's slots.
    package func rival(of node: Server) -> (node: Server, slots: SlotSet)? {
        guard let own = node.view?.myself?.slots, !own.isEmpty else { return nil }
        for other in masters where other.name != node.name {
            let shared = other.view?.myself?.slots.intersection(own) ?? SlotSet()
            if !shared.isEmpty { return (other, shared) }
        }
        return nil
    }

    /// The number of keys that a node holds in a slot; nil if they were not counted, or if some may be hidden.
    package func keyCount(in slot: Int, at node: NodeName) -> Int? {
        hidesKeys(node, of: slot) ? nil : self[node]?.counts[slot]
    }

    /// Whether a node has hidden keys, which may be in this slot.
    package func hidesKeys(_ node: NodeName, of slot: Int) -> Bool {
        self[node]?.mayHideKeys(in: SlotSet(range: slot...slot)) == true
    }

    /// The node with this ID or, after a failover, the master that it replicates from now.
    package func master(of id: NodeID) -> Server? {
        let node = running(name(of: id))
        guard let masterID = node?.masterID else { return node }
        return running(name(of: masterID))
    }

    /// The master of the shard to which a node belonged before it was reset.
    package func formerMaster(of node: Server) -> Server? {
        mastersWithSlots.first { $0.sharesReplicationID(with: node) }
    }

    /// The responding masters that own slots, according to their own views.
    package var mastersWithSlots: [Server] { masters.filter { !$0.slots.isEmpty } }

    /// All masters with slots, as the first live node sees them.
    package var slotOwners: [ClusterNode] {
        clusterMembers.first?.view?.nodes.filter { $0.isMaster && !$0.slots.isEmpty } ?? []
    }

    /// The servers and Sentinels outside a cluster that run or whose files were found, except those declared lost.
    package var groupMembers: Set<Endpoint> {
        guard isOutsideCluster else { return [] }
        let existing = queried.filter { $0.isExamined || hosts.startableNodes.contains($0.name) }
        return Set(existing.filter { scan.lost?.contains($0.name) != true }.map(\.endpoint))
    }

    /// How long nodes may keep refusing clients after all masters are reachable again; nil if no node is in that state.
    ///
    /// A master stays marked as failed for two node timeouts, and one that was in the minority waits five seconds more.
    package var rejoinDelay: Duration? {
        guard clusterMembers.contains(where: { $0.isClusterDown }),
            slotOwners.reduce(0, { $0 + $1.slots.count }) == HashSlot.count,
            slotOwners.allSatisfy({ owner in clusterMembers.allSatisfy { $0.view?[owner.id]?.linkConnected == true } }
            ),
            let timeout = clusterMembers.compactMap({ $0["cluster-node-timeout"].flatMap { Int32($0) } })
                .max()
        else { return nil }
        return .milliseconds(timeout) * 2 + .seconds(6)
    }

}
