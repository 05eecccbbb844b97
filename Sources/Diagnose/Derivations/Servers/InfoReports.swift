import ClusterModel
import Facts
import GRDB

/// INFO of nodes, read once for all typed views.
struct InfoReports {
    private let rows: InfoRows
    /// From Redis 8.4 on, `connected_slaves` includes the connections of a slot migration; the list of replicas does not.
    private let nodesCountingMigrations: Set<NodeName>

    private static let wanted = Set(InfoView.tables.flatMap(\.columns).flatMap(\.fields))

    init(_ db: Database) throws {
        let names = Self.wanted.map { "'\($0)'" }.joined(separator: ", ")
        rows = try InfoRows(db, where: "field IN (\(names)) OR field GLOB 'slave[0-9]*'")
        let sql = """
            SELECT node FROM node
            WHERE flavour = 'redis' AND version_num >= 80400 AND cluster_enabled AND uptime_seconds IS NOT NULL
            """
        nodesCountingMigrations = Set(try db.nodeNames(sql))
    }

    func writeViews(to writer: borrowing FactWriter) throws {
        for node in rows.nodes {
            guard let fields = try fields(of: node) else { continue }
            for table in InfoView.tables {
                try writer.add(to: table, count: 1) { _ in InfoView.cells(of: table, node: node.text, fields: fields) }
            }
        }
    }

    /// If a field appears twice, the first counts, which is the server's own; nil if no view has any of the fields.
    private func fields(of node: NodeName) throws -> [String: String]? {
        var fields = [String: String](minimumCapacity: Self.wanted.count)
        var replicas = 0
        try rows.forEachEntry(of: node) { entry in
            if Self.wanted.contains(entry.field) {
                if fields[entry.field] == nil { fields[entry.field] = entry.value }
            } else {
                replicas += 1
            }
        }
        guard !fields.isEmpty else { return nil }
        if nodesCountingMigrations.contains(node) { fields["connected_slaves"] = String(replicas) }
        return fields
    }
}
