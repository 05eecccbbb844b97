import Facts
import GRDB

/// INFO of nodes, read once for all typed views.
struct InfoReports {
    /// Fields of each node; if a field appears twice, the first counts, which is the server's own.
    private let nodes: [(node: String, fields: [String: String])]

    init(_ db: Database) throws {
        let wanted = Set(InfoView.tables.flatMap(\.columns).flatMap(\.fields))
        var nodes: [(node: String, fields: [String: String])] = []
        var places: [String: Int] = [:]
        var place = 0
        let marks = Array(repeating: "?", count: wanted.count).joined(separator: ", ")
        let rows = try db.cursor(
            "SELECT node, field, value FROM info WHERE field IN (\(marks)) ORDER BY rowid",
            StatementArguments(wanted.sorted())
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
