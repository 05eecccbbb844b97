package import ClusterModel
package import Facts
package import Samples

/// What earlier scans know of the servers and Sentinels in a sample.
///
/// Outside a cluster, replicas don't list each other, so a group whose master is down can't be discovered.
package struct GroupHistory: Sendable {
    /// Returns the groups of earlier scans, the newest first.
    package typealias Scans = @Sendable () -> [RecordedGroup]

    /// The members that the group's last scan lists, and that the sample lacks.
    package private(set) var missingMembers: Set<Endpoint> = []
    /// The latest link of each replica, if the sample has both servers.
    package private(set) var links: [RecordedLinkFact] = []

    package init(of sample: LiveSample, in scans: [RecordedGroup]) {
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
