/// The nodes that a plan, a journal or a backup was made for: others may have the same addresses later.
package struct ClusterIdentity: Sendable, Hashable, Codable {
    package let targets: [String]
    /// The node IDs or, outside of a cluster, the run IDs and the replication IDs, which survive a single restart.
    package let members: [String]

    package init(targets: [String], members: [String]) {
        self.targets = targets
        self.members = members
    }
}
