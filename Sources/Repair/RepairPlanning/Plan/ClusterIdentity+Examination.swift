package import ClusterModel
package import Deployment
package import Examination

extension ClusterIdentity {
    package init(_ examination: Examination) {
        self.init(targets: examination.targets, members: Set(examination.deployment.queried.flatMap(Self.ids)).sorted())
    }

    private static func ids(of node: Server) -> [String] {
        let replicationIDs = node.view == nil ? [node.replicationID, node.previousReplicationID] : []
        return ([node.id?.text] + replicationIDs).compactMap(\.self).filter { $0.contains { $0 != "0" } }
    }

    /// Whether the examination has none of these members; false if no members were recorded.
    package func isReplaced(in examination: Examination) -> Bool {
        !members.isEmpty && Set(members).isDisjoint(with: ClusterIdentity(examination).members)
    }

    /// The targets of the examination that responded, and are neither one of these members nor connected with one.
    ///
    /// Empty if no members were recorded. The other nodes are ignored, because a scan may have added them from a journal.
    ///
    /// - Parameter addresses: the servers at these addresses count as members, whatever their IDs.
    package func foreignTargets(in examination: Examination, besides addresses: Set<NodeName> = []) -> [Server] {
        guard !members.isEmpty || !addresses.isEmpty else { return [] }
        let recorded = Set(members)
        let nodes = examination.deployment.queried
        let copies = examination.deployment.copies
        let recognized = Set(nodes.filter { !recorded.isDisjoint(with: Self.ids(of: $0)) }.map(\.name))
            .union(addresses.map(copies.node(at:)))
        return nodes.filter { node in
            guard node.isSeed, node.id != nil, !recognized.contains(node.name) else { return false }
            if let view = node.view { return recorded.isDisjoint(with: view.nodes.map(\.id.text)) }
            let monitoredGroups = copies.sentinels.map { [$0.node] + $0.members }.filter { $0.contains(node.name) }
            return recognized.isDisjoint(with: monitoredGroups.joined() + copies.shard(of: node.name).map(\.node))
        }
    }
}
