import ClusterModel
package import Facts
package import GRDB

/// The replicas that each master lists in INFO replication, members of the cluster or not.
package enum AttachedReplicaDerivation {
    package static func derive(
        from db: Database,
        reports: ReplicationReports
    ) throws -> [AttachedReplicaFact] {
        let identities = try ReplicaIdentities(db, reports: reports)
        return reports.byNode.sorted { $0.key < $1.key }.flatMap { master, report in
            (identities.listings(of: master) ?? []).map { listing in
                let replica = listing.replica
                let (name, isMember): (NodeName, Bool?) =
                    switch listing.identity {
                    case .node(let node): (node, identities.members.contains(node))
                    case .ambiguous: (listing.address, nil)
                    case .unknown: (listing.address, false)
                    }
                return AttachedReplicaFact(
                    node: master,
                    replica: name,
                    host: replica.ip,
                    port: replica.port,
                    state: replica.state,
                    offset: replica.offset.map { Int($0) },
                    lagSeconds: replica.lag,
                    lagBytes: replica.offset.flatMap { offset in
                        report.masterReplOffset.map { max(0, Int($0.minus(offset))) }
                    },
                    member: isMember
                )
            }
        }
    }
}
