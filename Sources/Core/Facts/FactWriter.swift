import GRDB

/// Adds facts inside one transaction.
package struct FactWriter: ~Copyable {
    /// Starting a statement costs as much as storing a row, so large tables get several rows per statement.
    private static let batch = 16

    let db: Database

    package func add<Row: Fact>(_ rows: [Row]) throws {
        try insert(into: Row.table, count: rows.count) { row, parameters in
            rows[row].forEachCell { parameters.append($0) }
        }
    }

    /// Adds rows that have no Swift type.
    package func add(to table: FactTable, count: Int, cells: (Int) -> [FactValue]) throws {
        try insert(into: table, count: count) { row, parameters in
            for cell in cells(row) { parameters.append(cell) }
        }
    }

    private func insert(into table: FactTable, count: Int, bindRow: (Int, inout RawStatement.Parameters) -> Void) throws
    {
        guard count > 0 else { return }
        var row = 0
        for size in count >= 4 * Self.batch ? [Self.batch, 1] : [1] where count - row >= size {
            let insertion = try RawStatement(table.insertStatement(rows: size), database: db)
            try insertion.run(times: (count - row) / size) { parameters in
                for _ in 0..<size {
                    bindRow(row, &parameters)
                    row += 1
                }
            }
        }
    }
}
