import ClusterModel
package import GRDB

/// What each node reports in INFO replication.
package struct ReplicationReports {
    let byNode: [NodeName: ReplicationInfo]
    /// The names of nodes by their other addresses.
    private let aliases: [String: NodeName]
    private let otherPorts: [NodeName: [Int?]]

    package init(_ db: Database) throws {
        let sql = "SELECT node, field, value FROM info WHERE section = 'replication'"
        var reports: [NodeName: [InfoText.Entry]] = [:]
        let rows = try db.cursor(sql)
        while let row = try rows.next() {
            let entry = InfoText.Entry(section: "Replication", field: row[1], value: row[2])
            reports[row[0], default: []].append(entry)
        }
        byNode = reports.compactMapValues { ReplicationInfo(InfoText($0)) }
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
