import GRDB

/// Copies tables into a store, from another store or from an untrusted snapshot.
struct TableCopier {
    /// Row limit per table: far more than any real cluster needs, yet small enough to fit in memory.
    static let rowLimit = 5_000_000

    let source: Database
    let target: Database

    /// Copies the columns of a table that both databases have.
    ///
    /// - Throws: ``SnapshotError`` if the row limit is exceeded or a required value is missing; otherwise
    ///   `DatabaseError`.
    func copy(_ table: FactTable) throws {
        let sourceColumns = Set(try source.columns(in: table.name).map(\.name))
        let columns = table.columns.map(\.name).filter(sourceColumns.contains)
        guard !columns.isEmpty else { return }
        let requiredColumns = table.columns.filter { !$0.canBeUnknown }.map(\.name)
        let requiredIndices = requiredColumns.compactMap(columns.firstIndex)
        let missingColumn = requiredColumns.first { !sourceColumns.contains($0) }

        let names = columns.joined(separator: ", ")
        let parameters = databaseQuestionMarks(count: columns.count)
        let insertion = try RawStatement(
            "INSERT INTO \(table.name) (\(names)) VALUES (\(parameters))",
            database: target
        )
        let rows = try RawStatement("SELECT \(names) FROM \(table.name)", database: source)
        var count = 0
        while try rows.step() {
            count += 1
            guard count <= Self.rowLimit else {
                throw SnapshotError("has more than \(Self.rowLimit) rows in \(table.name)")
            }
            // This is checked only once there is a row, because an empty table may lack a required column.
            if let missingColumn { throw Self.damage(in: table, withoutValueFor: missingColumn) }
            if let index = requiredIndices.first(where: rows.isNull) {
                throw Self.damage(in: table, withoutValueFor: columns[index])
            }
            insertion.bind(rowOf: rows)
            try insertion.run()
        }
    }

    /// Copies rows between two stores, which have the same schema.
    ///
    /// - Parameter rowIDs: nil for all rows.
    func copy(_ table: FactTable, rowIDs: [Int64]?) throws {
        guard rowIDs?.isEmpty != true else { return }
        let insertion = try RawStatement(table.insertStatement, database: target)
        let rows = try RawStatement("SELECT * FROM \(table.name) WHERE rowid BETWEEN ? AND ?", database: source)
        for range in rowIDs?.map({ $0...$0 }) ?? [.min ... .max] {
            defer { rows.reset() }
            rows.bind(.integer(range.lowerBound), to: 1)
            rows.bind(.integer(range.upperBound), to: 2)
            while try rows.step() {
                insertion.bind(rowOf: rows)
                try insertion.run()
            }
        }
    }

    private static func damage(in table: FactTable, withoutValueFor column: String) -> SnapshotError {
        SnapshotError(
            "is damaged: a row of \(table.name) has no \(column). "
                + "Create a new one: rcdoctor scan HOST:PORT --save FILE.rcd"
        )
    }
}
