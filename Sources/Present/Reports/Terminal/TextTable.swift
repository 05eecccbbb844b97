import UserText

/// Aligns text in columns that are two spaces apart.
package enum TextTable {
    /// One line for each row, sanitized and aligned to the left; columns without any text are omitted.
    package static func lines(_ rows: [[String]]) -> [String] {
        let columnCount = rows.map(\.count).max() ?? 0
        var columns: [[String]] = []
        for column in 0..<columnCount {
            let cells = padded(rows.map { row in row.indices.contains(column) ? row[column].printable : "" })
            if cells.first != "" { columns.append(cells) }
        }
        return rows.indices.map { row in line(columns.map { $0[row] }) }
    }

    /// Pads the cells of a column to equal width.
    static func padded(_ cells: [String], alignsRight: Bool = false) -> [String] {
        let width = cells.map { TextWidth.of($0) }.max() ?? 0
        return cells.map { cell in
            let padding = String(repeating: " ", count: width - TextWidth.of(cell))
            return alignsRight ? padding + cell : cell + padding
        }
    }

    /// Joins padded cells, without trailing spaces.
    static func line(_ cells: [String]) -> String {
        var line = cells.joined(separator: "  ")
        while line.last == " " { line.removeLast() }
        return line
    }
}
