import Facts
import Foundation
package import Rules
import UserText

/// Writes the rows of an SQL query in a format of `rcdoctor query`, batch by batch.
package struct QueryWriter {
    package enum Format {
        /// Columns that widen when a later batch needs more space.
        case table
        /// NULL is an empty field.
        case csv
        /// An object for each row, and the time and the targets of the scan that was queried.
        case json(started: String, targets: [String])
    }

    private let format: Format
    private var widths: [Int] = []
    private var hasBegun = false
    private var hasRows = false

    package init(_ format: Format) { self.format = format }

    /// The text of the next rows; the first call adds the heading.
    package mutating func text(of rows: [ResultRow], columns: [String]) throws -> String {
        defer { hasBegun = true }
        var cells: [[String]] {
            (hasBegun ? [] : [columns]) + rows.map { $0.values.map { $0.isNull ? "" : $0.description } }
        }
        switch format {
        case .table: return table(cells.map { $0.map(\.printable) })
        case .csv: return CSV.text(cells)
        case .json(let started, let targets):
            let keys = Self.distinctKeys(for: columns)
            var text = ""
            if !hasBegun {
                let members: KeyValuePairs<String, JSONValue> = [
                    "schema": 1, "started": .string(started), "targets": .strings(targets), "columns": .strings(keys),
                ]
                text = try members.reduce("{\n") { $0 + "  \"\($1.key)\" : \(try Self.json($1.value)),\n" }
                text += "  \"rows\" : ["
            }
            for row in rows {
                let object = JSONValue.facts(zip(keys, row.values).map { (column: $0, value: $1) })
                text += (hasRows ? ",\n    " : "\n    ") + (try Self.json(object))
                hasRows = true
            }
            return text
        }
    }

    /// The text that follows the last row.
    package var end: String { if case .json = format { "\n  ]\n}\n" } else { "" } }

    private mutating func table(_ rows: [[String]]) -> String {
        if !hasBegun { widths = rows.first?.map { _ in 0 } ?? [] }
        for row in rows { widths = zip(widths, row).map { max($0, TextWidth.of($1)) } }
        return rows.map { row in
            TextTable.line(zip(row, widths).map { $0 + String(repeating: " ", count: $1 - TextWidth.of($0)) }) + "\n"
        }.joined()
    }

    /// A join can have several columns of one name; SQLite renames them in the same way in a subquery.
    private static func distinctKeys(for columns: [String]) -> [String] {
        columns.enumerated().map { index, name in
            let earlier = columns[..<index].count { $0 == name }
            return earlier == 0 ? name : "\(name):\(earlier)"
        }
    }

    private static func json(_ value: JSONValue) throws -> String {
        String(decoding: try JSONText.line(value).dropLast(), as: UTF8.self)
    }
}
