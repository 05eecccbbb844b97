import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Each replica's link to its master, with what that master reports about the replica.
package enum ReplicaLinkDerivation {
    package static func derive(from db: Database, reports: ReplicationReports) throws -> [ReplicaLinkFact] {
        let identities = try ReplicaIdentities(db, reports: reports)
        let unasked = Set(try db.nodeNames("SELECT node FROM node WHERE origin = 'predicted'"))
        return reports.byNode.keys.sorted().compactMap { node in
            guard let own = reports.byNode[node], own.role == .replica, own.masterHost != nil, own.masterPort != nil,
                let master = identities.masters[node], own.linkStatus != nil || unasked.contains(node)
            else { return nil }
            let listings = unasked.contains(master) ? nil : identities.listings(of: master)
            let attached = listings?.first { $0.identity == .node(node) }?.replica
            let isUncertain = listings?.contains { $0.identity.isAmbiguous(about: node) } ?? true
            return ReplicaLinkFact(
                node: node,
                master: master,
                status: own.linkStatus?.rawValue,
                downSeconds: own.downSeconds,
                neverConnected: own.neverConnected,
                lastIOSeconds: own.lastIOSeconds,
                syncing: own.isReceivingSync,
                offset: own.replicaOffset.map { Int($0) },
                attached: isUncertain ? nil : attached != nil,
                attachedState: attached?.state
            )
        }
    }
}
