import ClusterModel
import Facts

/// The numbers of nodes in the summaries of `status` and `scan`; a node that is down counts in its last known role.
package struct NodeCounts: Sendable {
    package let total: Int
    /// The nodes that replied, even if with an error.
    package let responding: Int
    /// In a cluster, only the masters that own slots.
    package let masters: Int
    package let replicas: Int
    package let sentinels: Int

    package init(_ nodes: [Server]) {
        let isCluster = nodes.contains { $0.listedSlots != nil }
        let responders = nodes.filter { $0.connection == .answered || $0.connection?.isErrorReply == true }
        total = nodes.count
        // An outdated node ID can have the same address as a running node.
        responding = Set(responders.map(\.address)).count
        masters = nodes.count { isCluster ? $0.ownsSlots : $0.role == .master }
        replicas = nodes.count { $0.role == .replica && (!isCluster || $0.listedSlots != nil) }
        sentinels = nodes.count { $0.role == .sentinel }
    }
}
