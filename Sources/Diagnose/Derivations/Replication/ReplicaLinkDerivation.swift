import ClusterModel
package import Facts
package import GRDB

/// Each replica's link to its master, with what that master reports about the replica.
package enum ReplicaLinkDerivation {
    package static func derive(from db: Database, reports: ReplicationReports) throws -> [ReplicaLinkFact] {
        let masters = try db.rows("SELECT node, master FROM member WHERE role = 'replica'")
            .reduce(into: [NodeName: NodeName]()) { $0[$1["node"]] = $1["master"] as NodeName? }
        let known = Set(try db.nodeNames("SELECT node FROM member")).union(reports.byNode.keys)
        let unasked = Set(try db.nodeNames("SELECT node FROM node WHERE origin = 'predicted'"))
        return reports.byNode.keys.sorted().compactMap { node in
            guard let own = reports.byNode[node], own.role == .replica, let host = own.masterHost,
                let port = own.masterPort,
                own.linkStatus != nil || unasked.contains(node)
            else { return nil }
            let master = masters[node] ?? reports.name(at: Endpoint(host: host, port: port))
            let listed = unasked.contains(master) ? nil : reports.byNode[master]?.replicas
            let attached = listed.flatMap { replicas in
                replicas.first { reports.name(of: $0, known: known, candidates: []) == node }
                    ?? replicas.first { reports.name(of: $0, known: known, candidates: [node]) == node }
            }
            return ReplicaLinkFact(
                node: node,
                master: master,
                status: own.linkStatus?.rawValue,
                downSeconds: own.downSeconds,
                neverConnected: own.neverConnected,
                lastIOSeconds: own.lastIOSeconds,
                syncing: own.isReceivingSync,
                offset: own.replicaOffset.map { Int($0) },
                attached: listed == nil ? nil : attached != nil,
                attachedState: attached?.state
            )
        }
    }
}
