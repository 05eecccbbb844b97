import ClusterModel
import Deployment
package import Facts
package import GRDB

/// The host of each member: from local examination, or else from its address.
package enum PlacementDerivation: Derivation {
    package static func derive(from db: Database) throws -> [PlacementFact] {
        let sql = """
            SELECT m.id, m.node, m.role, m.slot_count, n.host, p.zone
            FROM member AS m
            LEFT JOIN node AS n ON n.node = m.node
            LEFT JOIN process AS p ON p.node = m.node
            WHERE m.elsewhere IS NOT 1 AND m.id NOT IN (SELECT id FROM ghost_member)
            ORDER BY m.node
            """
        // From inside, a pod looks like a host, but several pods share one.
        let pods = try texts("SELECT node, machine FROM pod WHERE machine IS NOT NULL", in: db)
        let hosts = try texts("SELECT node, min(machine) FROM host_process GROUP BY node", in: db)
            .merging(pods) { $1 }
        // The address that most peers use for each node, provided that the same node responds there.
        // Through a tunnel, rcdoctor can't check that address, but its own end of the tunnel is certainly not the host.
        let announcements = try texts(
            """
            SELECT id, address FROM address_claim
            WHERE own = 0 AND answers_id = id OR answers_id IS NULL AND node IN (SELECT node FROM node WHERE forwarded)
            ORDER BY id, answers_id IS NOT NULL, observers, address DESC
            """,
            in: db
        )
        // A stopped node has no process, but its host is known if a running node has the same address.
        let hostsByAddress = try texts(
            """
            SELECT n.host, min(p.machine) FROM node AS n JOIN host_process AS p USING (node)
            WHERE n.host IS NOT NULL GROUP BY 1 HAVING count(DISTINCT p.machine) = 1
            """,
            in: db
        )
        // A stopped node with a loopback address ran on the examined host.
        let examined = hosts.values.min()
        return try db.rows(sql).compactMap { row -> PlacementFact? in
            let node: NodeName = row["node"]
            guard let reached = row["host"] as String? ?? node.endpoint?.host else { return nil }
            // Prefer the announced address: the scan may have reached the node over loopback.
            // A host name may resolve to loopback, too.
            let advertised: Endpoint? = announcements[row["id"] as String].flatMap { Endpoint($0) }
            let announced = advertised.flatMap { $0.hostIsAddress ? $0.host : nil } ?? reached
            let address = HostKind(reached) == .loopback ? announced : reached
            let host = hosts[node.text]
            let zone: String? = row["zone"]
            return PlacementFact(
                node: node,
                host: host
                    ?? (HostKind(address) == .loopback ? examined ?? "loopback" : hostsByAddress[address] ?? address),
                certain: host != nil,
                zone: zone == "" ? nil : zone,
                role: row.role ?? .master,
                owner: row.role == .master && (row.number("slot_count") ?? 0) > 0,
                loopback: PlaceholderHost.matches(announced) ? nil : HostKind(announced) == .loopback
            )
        }
    }

    /// Maps the first column to the second; the last row wins.
    private static func texts(_ sql: String, in db: Database) throws -> [String: String] {
        try db.rows(sql).reduce(into: [:]) { $0[$1[0] as String] = $1[1] as String? }
    }

}
