import ClusterModel
import Deployment
package import GRDB
package import Samples

/// What each node reports in INFO replication.
package struct ReplicationReports {
    let byNode: [NodeName: ReplicationInfo]
    /// The names of nodes by their other addresses.
    private let aliases: [String: NodeName]
    private let otherPorts: [NodeName: Set<Int>]

    /// - Parameter samples: see `InfoReplies`.
    package init(_ db: Database, samples: [NodeSample] = []) throws {
        let replies = try InfoReplies(db, samples: samples, where: "section = 'replication'")
        byNode = replies.all.reduce(into: [:]) { $0[$1.node] = ReplicationInfo($1.info) }
        aliases = try db.rows("SELECT address, node FROM alias").reduce(into: [:]) {
            $0[$1["address"]] = $1.nodeName("node")
        }
        otherPorts = aliases.reduce(into: [:]) { ports, alias in
            if let port = Endpoint(alias.key)?.port { ports[alias.value, default: []].insert(port) }
        }
    }

    /// The name of the node at an address, or the address itself.
    func name(at address: Endpoint) -> NodeName { aliases[address.description] ?? NodeName(address) }

    /// Whether any address of a node has this port.
    func hasPort(_ port: Int, node: NodeName) -> Bool {
        node.endpoint?.port == port || otherPorts[node, default: []].contains(port)
    }
}
