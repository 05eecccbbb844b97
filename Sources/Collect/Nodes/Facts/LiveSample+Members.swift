import ClusterModel
import Facts
package import Samples

extension LiveSample {
    /// Whether no connection could be opened to any node; a hostname that does not resolve does not count as down.
    package var isDown: Bool { nodes.allSatisfy { $0.state.isSilent && $0.state != .unresolvable } }

    /// The replicas outside a cluster whose link to their master is down.
    package var disconnectedReplicas: [NodeSample] {
        nodes.filter { $0.nodes == nil && $0.info?["master_link_status"] == "down" }
    }

    /// Whether the replies alone don't show which server outside a cluster is meant to be the master.
    package var hasUncertainRoles: Bool {
        guard isOutsideCluster else { return false }
        return mayLackMembers || masterCount > 1 || !downNodes.isEmpty
    }

    /// Whether a server outside a cluster is down or disconnected, so that discovery may have missed members.
    var mayLackMembers: Bool {
        guard isOutsideCluster else { return false }
        let isTargetDown = downNodes.contains(where: \.isSeed)
        let mayMasterBeDown = !downNodes.isEmpty && masterCount == 0
        return isTargetDown || mayMasterBeDown || !disconnectedReplicas.isEmpty
    }

    private var downNodes: [NodeSample] { nodes.filter { $0.state.isSilent || $0.state == .unresponsive } }
    private var masterCount: Int { nodes.count { $0.info?.role == .master } }

    /// The name of the node that has this address; nil if the sample has no such node.
    func name(at address: NodeName) -> NodeName? {
        if let alias = aliases.first(where: { NodeName($0.address) == address }) { return alias.node }
        return nodes.contains { $0.name == address } ? address : nil
    }
}

extension [NodeSample] {
    /// Two seeds that belong to complete clusters with no member in common, which a repair must not join.
    package var seedsOfSeparateClusters: (NodeSample, NodeSample)? {
        let seeds = filter { $0.isSeed && $0.listsOwnersOfAllSlots }
        guard let first = seeds.first, let firstView = first.nodes else { return nil }
        for other in seeds.dropFirst() {
            guard let otherView = other.nodes else { continue }
            let sharesMember = otherView.nodes.contains { member in firstView[member.id] != nil }
            if !sharesMember { return (first, other) }
        }
        return nil
    }
}

extension NodeSample {
    /// Whether the node is in cluster mode and knows no other node.
    package var isLoneNode: Bool { nodes?.nodes.count == 1 }

    /// Whether the node is in cluster mode and knows an owner for every slot.
    var listsOwnersOfAllSlots: Bool {
        guard let view = nodes else { return false }
        let assignedCount = view.nodes.reduce(0) { count, member in count + member.slots.count }
        return assignedCount == HashSlot.count
    }
}
