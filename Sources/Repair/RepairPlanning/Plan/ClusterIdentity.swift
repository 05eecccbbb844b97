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
}
