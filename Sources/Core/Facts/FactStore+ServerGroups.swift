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

    /// Returns a copy of the collected facts without those about the nodes of other groups.
    package func extract(serverGroup group: Int) throws -> FactStore {
        let part = try FactStore()
        try read { source in
            let empty = try FactCatalogue.emptyTables(in: source)
            try part.database.write { target in
                let copier = TableCopier(source: source, target: target)
                for table in FactCatalogue.collected where !empty.contains(table.name) {
                    try copier.copy(table, where: Self.condition(on: table, group: group))
                }
            }
        }
        return part
    }

    /// Adds the derived facts of a part, leaving one of each set of identical rows.
    package func addDerivedFacts(of part: FactStore) throws {
        try part.read { source in
            let empty = try FactCatalogue.emptyTables(in: source)
            try database.write { target in
                for table in FactCatalogue.derived where !empty.contains(table.name) {
                    try TableCopier(source: source, target: target).copy(table)
                    let columns = table.columns.map(\.name).joined(separator: ", ")
                    let kept = "SELECT min(rowid) FROM \(table.name) GROUP BY \(columns)"
                    try target.execute(sql: "DELETE FROM \(table.name) WHERE rowid NOT IN (\(kept))")
                }
            }
        }
    }

    private static func condition(on table: FactTable, group: Int) -> String {
        if groupedTables.contains(table.name) { return "server_group = \(group)" }
        guard let owner = ["observer", "node"].first(where: table.columns.map(\.name).contains) else { return "1" }
        return "(\(owner) IN (SELECT node FROM node WHERE server_group <> \(group))) IS NOT 1"
    }
}
