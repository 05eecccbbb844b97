import GRDB

/// Files may describe several unrelated clusters, while derivations and most rules expect one cluster in a store.
extension FactStore {
    private static let groupedTables = [NodeFact.table.name, NodeViewFact.table.name]

    /// Assigns the nodes and views that have no group yet to a group.
    package func assignServerGroup(_ group: Int) throws {
        try database.write { db in
            for table in Self.groupedTables {
                try db.execute(
                    sql: "UPDATE \(table) SET server_group = ? WHERE server_group IS NULL",
                    arguments: [group]
                )
            }
        }
    }

    /// The numbers of the groups in ascending order; empty unless the nodes are predicted from files.
    package func serverGroups() throws -> [Int] {
        let sql = "SELECT DISTINCT server_group FROM node WHERE server_group IS NOT NULL ORDER BY 1"
        return try read { try Int.fetchAll($0, sql: sql) }
    }

    /// Calls `body` for each group, with one store that is filled anew with the collected facts that are not about the
    /// nodes of other groups; then adds the facts that `body` has derived, leaving one of each set of identical rows.
    package func forEachServerGroup(_ groups: [Int], in part: FactStore, body: () throws -> Void) throws {
        let tables = try read { db in
            let empty = try FactCatalogue.emptyTables(in: db)
            return try FactCatalogue.collected.filter { !empty.contains($0.name) }.map {
                ($0, try Self.rowIDs(of: $0, in: db))
            }
        }
        for group in groups {
            try read { source in
                try part.database.write { target in
                    try Self.clear(target)
                    let copier = TableCopier(source: source, target: target)
                    for (table, rowIDs) in tables {
                        try copier.copy(table, rowIDs: (rowIDs[group, default: []] + rowIDs[nil, default: []]).sorted())
                    }
                }
            }
            try body()
            try addDerivedFacts(of: part)
        }
        try database.write { db in
            for table in FactCatalogue.derived {
                let kept = "SELECT min(rowid) FROM \(table.name) GROUP BY \(table.columnList)"
                try db.execute(sql: "DELETE FROM \(table.name) WHERE rowid NOT IN (\(kept))")
            }
        }
    }

    private func addDerivedFacts(of part: FactStore) throws {
        try part.read { source in
            let empty = try FactCatalogue.emptyTables(in: source)
            try database.write { target in
                for table in FactCatalogue.derived where !empty.contains(table.name) {
                    try TableCopier(source: source, target: target).copy(table, rowIDs: nil)
                }
            }
        }
    }

    /// The rows of a table by their group; those under nil belong to all groups.
    private static func rowIDs(of table: FactTable, in db: Database) throws -> [Int?: [Int64]] {
        let owner = ["observer", "node"].first(where: table.columns.map(\.name).contains)
        let sql =
            if groupedTables.contains(table.name) {
                "SELECT rowid, server_group FROM \(table.name) WHERE server_group IS NOT NULL"
            } else if let owner {
                "SELECT DISTINCT t.rowid, n.server_group FROM \(table.name) AS t LEFT JOIN node AS n ON n.node = t.\(owner)"
            } else {
                "SELECT rowid, NULL FROM \(table.name)"
            }
        var rowIDs: [Int?: [Int64]] = [:]
        let rows = try Row.fetchCursor(db, sql: sql)
        while let row = try rows.next() { rowIDs[row[1], default: []].append(row[0]) }
        return rowIDs
    }
}
