import Facts
import GRDB

/// INFO of nodes, read once for all typed views.
struct InfoReports {
    /// Fields of each node; if a field appears twice, the first counts, which is the server's own.
    private let nodes: [(node: String, fields: [String: String])]

    /// From Redis 8.4 on, `connected_slaves` includes the connections of a slot migration; the list of replicas does not.
    private static let listedReplicas = """
        SELECT n.node, (SELECT count(*) FROM info AS i WHERE i.node = n.node AND i.field GLOB 'slave[0-9]*') AS replicas
        FROM node AS n
        WHERE n.flavour = 'redis' AND n.version_num >= 80400 AND n.cluster_enabled AND n.uptime_seconds IS NOT NULL
        """

    init(_ db: Database) throws {
        let wanted = Set(InfoView.tables.flatMap(\.columns).flatMap(\.fields))
        var nodes: [(node: String, fields: [String: String])] = []
        var places: [String: Int] = [:]
        var place = 0
        let marks = Array(repeating: "?", count: wanted.count).joined(separator: ", ")
        let rows = try db.cursor(
            "SELECT node, field, value FROM info WHERE field IN (\(marks)) ORDER BY rowid",
            arguments: StatementArguments(wanted.sorted())
        )
        while let row = try rows.next() {
            let node: String = row[0]
            // Usually the same node as in the previous row.
            if nodes.isEmpty || nodes[place].node != node {
                place = places[node] ?? nodes.count
                if place == nodes.count {
                    places[node] = place
                    nodes.append((node, Dictionary(minimumCapacity: wanted.count)))
                }
            }
            let field: String = row[1]
            if nodes[place].fields[field] == nil { nodes[place].fields[field] = row[2] }
        }
        for row in try db.rows(Self.listedReplicas) {
            guard let place = places[row["node"] as String] else { continue }
            nodes[place].fields["connected_slaves"] = String(row["replicas"] as Int)
        }
        self.nodes = nodes
    }

    func writeViews(to writer: borrowing FactWriter) throws {
        for table in InfoView.tables {
            try writer.add(to: table, count: nodes.count) {
                InfoView.cells(of: table, node: nodes[$0].node, fields: nodes[$0].fields)
            }
        }
    }
}
