import ClusterModel
package import Examination
import Nodes

/// The nodes that a plan, a journal or a backup was made for: others may have the same addresses later.
package struct ClusterIdentity: Sendable, Hashable, Codable {
    package let targets: [String]
    /// The node IDs or, outside of a cluster, the run IDs and the replication IDs, which survive a single restart.
    package let members: [String]

    package init(targets: [String], members: [String]) {
        self.targets = targets
        self.members = members
    }

    package init(_ examination: Examination) {
        let ids = examination.sample.nodes.flatMap { node -> [String?] in
            guard node.nodes == nil else { return [node.id?.text] }
            return [node.id?.text, node.info?["master_replid"], node.info?["master_replid2"]]
        }
        self.init(
            targets: examination.targets,
            members: Set(ids.compactMap(\.self).filter { $0.contains { $0 != "0" } }).sorted()
        )
    }

    /// Whether the examination has none of these members; false if no members were recorded.
    package func isReplaced(in examination: Examination) -> Bool {
        !members.isEmpty && Set(members).isDisjoint(with: ClusterIdentity(examination).members)
    }

    /// The targets of the examination that responded, and neither are nor list any of these members.
    ///
    /// Empty if no members were recorded. The other nodes are ignored, because a scan may have added them from a journal.
    package func foreignTargets(in examination: Examination) -> [String] {
        guard !members.isEmpty else { return [] }
        let recorded = Set(members)
        return examination.sample.nodes.filter { node in
            guard node.isSeed, let ownID = node.id else { return false }
            let knownIDs = node.nodes?.nodes.map(\.id) ?? [ownID]
            return recorded.isDisjoint(with: knownIDs.map(\.text))
        }
        .map(\.endpoint.description)
    }
}
