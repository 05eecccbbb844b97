import ClusterModel
package import Facts
package import GRDB

/// The replicas that each master lists in INFO replication, members of the cluster or not.
package enum AttachedReplicaDerivation {
    package static func derive(
        from db: Database,
        reports: ReplicationReports
    ) throws -> [AttachedReplicaFact] {
        let members = try db.rows("SELECT node, master FROM member WHERE role = 'replica'")
        let attachedReplicas = Dictionary(grouping: members) { $0.nodeName("master") }
        let known = Set(try db.nodeNames("SELECT node FROM member"))
        return reports.byNode.sorted { $0.key < $1.key }.flatMap { master, report in
            report.replicas.map { replica in
                let candidates = (attachedReplicas[master] ?? []).map { $0["node"] as NodeName }
                let node = reports.name(of: replica, known: known, candidates: candidates)
                return AttachedReplicaFact(
                    node: master,
                    replica: node,
                    host: replica.ip,
                    port: replica.port,
                    state: replica.state,
                    offset: replica.offset.map { Int($0) },
                    lagSeconds: replica.lag,
                    lagBytes: replica.offset.flatMap { offset in
                        report.masterReplOffset.map { max(0, Int($0.minus(offset))) }
                    },
                    member: known.contains(node)
                )
            }
        }
    }
}
