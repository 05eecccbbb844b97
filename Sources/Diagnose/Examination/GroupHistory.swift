import ClusterModel
package import Facts
package import Nodes

/// What earlier scans know of the servers and Sentinels in a sample.
///
/// Outside a cluster, replicas don't list each other, so a group whose master is down can't be discovered.
package struct GroupHistory: Sendable {
    /// Returns the groups of earlier scans, the newest first.
    package typealias Scans = @Sendable () -> [RecordedGroup]

    /// The members that the group's last scan lists, and that the sample lacks.
    private(set) var missingMembers: Set<Endpoint> = []
    /// The latest link of each replica, if the sample has both servers.
    private(set) var links: [RecordedLinkFact] = []

    init(of sample: LiveSample, in scans: [RecordedGroup]) {
        var hasMembers = false
        var laterMasters: Set<NodeName> = []
        for scan in scans {
            let names = scan.addresses.compactMapValues { $0.sorted().lazy.compactMap(sample.name(at:)).first }
            if names.isEmpty { continue }
            if scan.isCluster { break }
            if !hasMembers, !scan.members.isEmpty {
                hasMembers = true
                missingMembers = Set(scan.members.filter { names[$0] == nil }.compactMap(\.endpoint))
            }
            laterMasters.formUnion(scan.masters.compactMap { names[$0] })
            let laterLinks = links
            for link in scan.links {
                guard let node = names[link.node], let master = names[link.master], node != master else { continue }
                let isReversed = laterLinks.contains { $0.node == master && $0.master == node }
                if isReversed || links.contains(where: { $0.node == node }) { continue }
                let wasPromoted = link.promoted || laterMasters.contains(node)
                links.append(RecordedLinkFact(node: node, master: master, bySentinel: false, promoted: wasPromoted))
            }
        }
    }
}

extension LiveSample {
    /// Whether no node has responded in cluster mode.
    package var isOutsideCluster: Bool { nodes.allSatisfy { $0.nodes == nil && $0.info?["cluster_enabled"] != "1" } }
    private var downNodes: [NodeSample] { nodes.filter { $0.state.isSilent || $0.state == .unresponsive } }
    private var masterCount: Int { nodes.count { $0.info?.role == .master } }

    /// Whether a server outside a cluster is down or disconnected, so that discovery may have missed members.
    var mayLackMembers: Bool {
        guard isOutsideCluster else { return false }
        let isTargetDown = downNodes.contains { $0.isSeed || masterCount == 0 }
        return isTargetDown || nodes.contains { $0.info?["master_link_status"] == "down" }
    }

    /// Whether the replies alone don't show which server outside a cluster is meant to be the master.
    var hasUncertainRoles: Bool {
        mayLackMembers || isOutsideCluster && (masterCount > 1 || !downNodes.isEmpty)
    }

    /// The name of the node that has this address; nil if the sample has no such node.
    func name(at address: NodeName) -> NodeName? {
        aliases.first { NodeName($0.address) == address }?.node ?? nodes.first { $0.name == address }?.name
    }
}
