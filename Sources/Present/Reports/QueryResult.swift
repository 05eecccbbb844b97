package import Facts
package import Rules

/// The rows of an SQL query, in the formats of `rcdoctor query`.
package struct QueryResult {
    private let columns: [String]
    private let rows: [ResultRow]

    package init(columns: [String], rows: [ResultRow]) {
        self.columns = columns
        self.rows = rows
    }

    /// Columns of equal width, the header first.
    package var table: String { TextTable.lines(cells).map { $0 + "\n" }.joined() }

    /// The header and the rows; NULL is an empty field.
    package var csv: String { CSV.text(cells) }

    /// An object for each row, and the time and the targets of the scan that was queried.
    package func json(of scan: SnapshotMetadata) -> JSONValue {
        // A join can have several columns of one name; SQLite renames them in the same way in a subquery.
        let keys = columns.enumerated().map { index, name in
            let earlier = columns[..<index].count { $0 == name }
            return earlier == 0 ? name : "\(name):\(earlier)"
        }
        let objects = rows.map { row in JSONValue.facts(zip(keys, row.values).map { (column: $0, value: $1) }) }
        return [
            "schema": 1, "started": .string(scan.started), "targets": .strings(scan.targets),
            "columns": .strings(keys), "rows": .array(objects),
        ]
    }

    private var cells: [[String]] { [columns] + rows.map { $0.values.map { $0.isNull ? "" : $0.description } } }
}
