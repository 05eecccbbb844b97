import ClusterModel
import Deployment
import Facts
import GRDB

/// Decides which node each replica in a master's INFO replication is.
///
/// The address decides if it belongs to a known node. Behind NAT the master sees another host, so the remaining replicas
/// are matched by elimination: to the nodes that replicate from this master, have the same port, and are not listed
/// under their own address. Most deployments use one port on all hosts, so the port alone identifies nothing.
///
/// Outside a cluster, every listed address counts as a member, so nothing is left to match.
struct ReplicaIdentities {
    enum Identity: Equatable {
        case node(NodeName)
        /// One of these nodes, which can't be told apart, or a server beside them that is not known.
        case ambiguous([NodeName])
        case unknown

        func isAmbiguous(about node: NodeName) -> Bool {
            if case .ambiguous(let candidates) = self { candidates.contains(node) } else { false }
        }
    }

    struct Listing {
        let replica: AttachedReplica
        /// The address in the master's list.
        let address: NodeName
        let identity: Identity
    }

    /// A connected replica sends an ACK every second.
    private static let maxConnectedLagSeconds = 3

    let members: Set<NodeName>
    /// The master of each replica.
    let masters: [NodeName: NodeName]
    private let reports: ReplicationReports
    private let failedMembers: Set<NodeName>
    private let replicasByMaster: [NodeName: [NodeName]]

    init(_ db: Database, reports: ReplicationReports) throws {
        let rows = try db.rows("SELECT node, role, master, fail_votes * 2 > observers AS has_failed FROM member")
        var masters = reports.byNode.compactMapValues { report -> NodeName? in
            guard report.role == .replica, let host = report.masterHost, let port = report.masterPort else {
                return nil
            }
            return reports.name(at: Endpoint(host: host, port: port))
        }
        for row in rows where row.role == .replica {
            if let master = row.nodeName("master") { masters[row["node"]] = master }
        }
        self.reports = reports
        self.masters = masters
        members = Set(rows.map { $0["node"] })
        failedMembers = Set(rows.filter { $0.number("has_failed") == 1 }.map { $0["node"] })
        replicasByMaster = Dictionary(grouping: masters, by: \.value).mapValues { $0.map(\.key).sorted() }
    }

    /// The replicas that a master lists, in its order; nil if the master has not reported them.
    func listings(of master: NodeName) -> [Listing]? {
        guard let replicas = reports.byNode[master]?.replicas else { return nil }
        let addresses = replicas.map { reports.name(at: Endpoint(host: $0.ip, port: $0.port)) }
        let unlisted = replicasByMaster[master, default: []].filter { !addresses.contains($0) }
        let translated = zip(replicas, addresses).filter { !isKnown($0.1) }.map(\.0)
        return zip(replicas, addresses).map { replica, address in
            if isKnown(address) { return Listing(replica: replica, address: address, identity: .node(address)) }
            let candidates = unlisted.filter { mayBe(replica, node: $0) }
            let rivals = translated.count { other in candidates.contains { mayBe(other, node: $0) } }
            let identity: Identity =
                switch candidates.count {
                case 0: .unknown
                case 1 where rivals == 1: .node(candidates[0])
                default: .ambiguous(candidates)
                }
            return Listing(replica: replica, address: address, identity: identity)
        }
    }

    private func isKnown(_ node: NodeName) -> Bool { members.contains(node) || reports.byNode[node] != nil }

    private func mayBe(_ replica: AttachedReplica, node: NodeName) -> Bool {
        let sendsACKs = replica.state == "online" && replica.lag.map { $0 <= Self.maxConnectedLagSeconds } == true
        return reports.hasPort(replica.port, node: node) && !(sendsACKs && isDisconnected(node))
    }

    /// A replica that is loading the data of a full sync reports its link as down, but is already listed as online.
    private func isDisconnected(_ node: NodeName) -> Bool {
        guard let own = reports.byNode[node] else { return failedMembers.contains(node) }
        return own.linkStatus == .down && !own.syncInProgress
    }
}
