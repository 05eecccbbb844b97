import GRDB

extension FactStore {
    /// Returns how each input was classified, in reading order.
    package func inputs() throws -> [InputFact] {
        try read { db in
            // A log is noted when it is found, and again if it is read.
            let sql =
                "SELECT *, max(rowid) FROM input GROUP BY path, kind ORDER BY max(rowid)"
            return try Row.fetchAll(db, sql: sql).map {
                InputFact(
                    path: $0["path"],
                    kind: $0["kind"],
                    detail: $0["detail"],
                    skipped: $0["skipped"],
                    remedy: ($0["remedy"] as String?).flatMap(InputRemedy.init)
                )
            }
        }
    }

    /// Returns up to two commands whose output would complete the diagnosis of pasted text.
    package func missingOutputs() throws -> [String] {
        try read { try String.fetchAll($0, sql: "SELECT command FROM missing_output ORDER BY rowid LIMIT 2") }
    }

    /// Replaces the path of a temporary copy in all collected facts with the name that the user knows.
    package func replace(path: String, with name: String) throws {
        try derive { db, _ in
            let empty = try FactCatalogue.emptyTables(in: db)
            for table in FactCatalogue.collected where !empty.contains(table.name) && !table.isTrafficOnly {
                let changes = table.columns.filter { $0.type == .text }.map {
                    "\($0.name) = replace(\($0.name), ?1, ?2)"
                }
                guard !changes.isEmpty else { continue }
                let sql = "UPDATE \(table.name) SET \(changes.joined(separator: ", "))"
                try db.execute(sql: sql, arguments: [path, name])
            }
        }
    }
}

extension InputFact {
    /// Whether all or a part of the input could not be examined.
    package var isSkipped: Bool { kind == "unknown" || skipped != nil }
}
