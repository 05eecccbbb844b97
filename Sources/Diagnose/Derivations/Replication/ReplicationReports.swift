import ClusterModel
package import GRDB
package import Nodes

/// What each node reports in INFO replication.
package struct ReplicationReports {
    let byNode: [NodeName: ReplicationInfo]
    /// The names of nodes by their other addresses.
    private let aliases: [String: NodeName]
    private let otherPorts: [NodeName: [Int?]]

    /// - Parameter samples: see `InfoReplies`.
    package init(_ db: Database, samples: [NodeSample] = []) throws {
        let replies = try InfoReplies(db, samples: samples, where: "section = 'replication'")
        byNode = replies.all.reduce(into: [:]) { $0[$1.node] = ReplicationInfo($1.info) }
        aliases = try db.rows("SELECT address, node FROM alias").reduce(into: [:]) {
            $0[$1["address"]] = $1.nodeName("node")
        }
        otherPorts = aliases.reduce(into: [:]) { $0[$1.value, default: []].append(Endpoint($1.key)?.port) }
    }

    /// The name of the node at an address, or the address itself.
    func name(at address: Endpoint) -> NodeName { aliases[address.description] ?? NodeName(address) }

    /// The name of a replica that a master lists.
    ///
    /// Behind NAT the master sees another host, so an address that is not `known` is matched to `candidates` by port.
    func name(of replica: AttachedReplica, known: Set<NodeName>, candidates: [NodeName]) -> NodeName {
        let name = name(at: Endpoint(host: replica.ip, port: replica.port))
        if known.contains(name) { return name }
        return candidates.first { ([$0.endpoint?.port] + otherPorts[$0, default: []]).contains(replica.port) } ?? name
    }
}
