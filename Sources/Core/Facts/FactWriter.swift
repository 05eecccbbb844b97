import GRDB

/// Adds facts inside one transaction.
package struct FactWriter: ~Copyable {
    /// Starting a statement costs as much as storing a row, so large tables get several rows per statement.
    private static let batch = 16

    let db: Database

    package func add<Row: Fact>(_ rows: [Row]) throws {
        try add(to: Row.table, count: rows.count) { rows[$0].cells }
    }

    /// Adds rows that have no Swift type.
    package func add(to table: FactTable, count: Int, cells: (Int) -> [FactValue]) throws {
        guard count > 0 else { return }
        var row = 0
        for size in count >= 4 * Self.batch ? [Self.batch, 1] : [1] where count - row >= size {
            let insertion = try RawStatement(table.insertStatement(rows: size), database: db)
            while count - row >= size {
                var parameter: Int32 = 1
                let end = row + size
                while row < end {
                    insertion.bind(cells(row), from: &parameter)
                    row += 1
                }
                try insertion.run()
            }
        }
    }
}
