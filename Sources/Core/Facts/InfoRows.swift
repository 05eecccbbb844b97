package import ClusterModel
package import GRDB

/// Reads the table `info` node by node, so that only one node's rows are in memory at a time.
package struct InfoRows {
    /// The nodes that have rows, in the order of the table.
    package private(set) var nodes: [NodeName] = []
    /// The row ids between which each node's rows lie; the table's index is ordered by field.
    private var ranges: [NodeName: ClosedRange<Int64>] = [:]
    private let query: RawStatement

    /// - Parameter condition: an SQL expression that selects the rows to read.
    /// - Throws: `DatabaseError`.
    package init(_ db: Database, where condition: String) throws {
        query = try RawStatement(
            """
            SELECT section, field, value FROM info NOT INDEXED
            WHERE rowid BETWEEN ? AND ? AND node = ? AND (\(condition))
            """,
            database: db
        )
        let search = try RawStatement(
            "SELECT rowid, node FROM info NOT INDEXED WHERE rowid > ? AND node IS NOT ?",
            database: db
        )
        func nextNode(after start: (row: Int64, node: NodeName)?) throws -> (row: Int64, node: NodeName)? {
            defer { search.reset() }
            search.bind(.integer(start?.row ?? 0), to: 1)
            search.bind((start?.node).factValue, to: 2)
            return try search.step() ? (search.integer(at: 0), NodeName(search.text(at: 1))) : nil
        }
        var next = try nextNode(after: nil)
        while let (row, node) = next {
            next = try nextNode(after: next)
            if ranges[node] == nil { nodes.append(node) }
            ranges[node] = (ranges[node]?.lowerBound ?? row)...(next?.row ?? .max)
        }
    }

    /// Calls `body` for each selected row of a node, in the order of the table; section titles are in lower case.
    package func forEachEntry(of node: NodeName, body: (InfoText.Entry) -> Void) throws {
        guard let range = ranges[node] else { return }
        defer { query.reset() }
        query.bind(.integer(range.lowerBound), to: 1)
        query.bind(.integer(range.upperBound), to: 2)
        query.bind(.text(node.text), to: 3)
        while try query.step() {
            body(InfoText.Entry(section: query.text(at: 0), field: query.text(at: 1), value: query.text(at: 2)))
        }
    }
}
