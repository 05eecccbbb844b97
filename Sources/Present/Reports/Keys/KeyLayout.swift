import UserText

/// Lays out the paragraphs and tables of `rcdoctor keys` for the terminal.
struct KeyLayout {
    private static let barWidth = 12
    /// JSON and CSV have longer names in full.
    private static let longestLabel = 256

    let style: TerminalStyle

    /// Separates blocks of lines with empty lines, and leaves out empty blocks.
    func text(of blocks: [[String]]) -> String {
        blocks.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
    }

    /// A sentence and a command, which is never wrapped, so that it can be copied.
    func suggestion(_ text: String, command: String) -> [String] {
        wrapped(text) + ["    " + command.printable]
    }

    func wrapped(_ text: String) -> [String] { TextWrap.lines(text.printable, width: style.width) }

    func item(_ text: String) -> [String] {
        TextWrap.lines(text.printable, width: style.width - 4).enumerated().map {
            ($0.offset == 0 ? "  - " : "    ") + $0.element
        }
    }

    func lines(_ table: KeyTable) -> [String] {
        let cells = [table.columns] + table.rows.map { $0.cells.map(\.printable) }
        let widths = table.columns.indices.map { column in cells.map { TextWidth.of($0[column]) }.max() ?? 0 }
        let hasBars = style.width >= 72 && table.rows.contains { $0.share != nil }
        func line(_ cells: [String], share: Double?, label: String) -> [String] {
            var start = zip(cells, widths).map { String(repeating: " ", count: 2 + $1 - TextWidth.of($0)) + $0 }
                .joined()
            if hasBars { start += "  " + bar(share ?? 0) }
            var label = label.printable
            if label.count > Self.longestLabel { label = label.prefix(Self.longestLabel) + style.ellipsis }
            // A name is never broken, so that it can be copied.
            guard TextWidth.of(start) + 2 + TextWidth.of(label) > style.width else { return [start + "  " + label] }
            return [String(start.reversed().drop { $0 == " " }.reversed()), "      " + label]
        }
        return [style.bold(table.title)] + line(cells[0], share: nil, label: table.labelTitle).map(style.dim)
            + zip(cells.dropFirst(), table.rows).flatMap { line($0, share: $1.share, label: $1.label) }
    }

    private func bar(_ share: Double) -> String {
        let eighths = Int((min(max(share, 0), 1) * Double(Self.barWidth * 8)).rounded())
        let bar =
            style.unicode
            ? String(repeating: "█", count: eighths / 8) + ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"][eighths % 8]
            : String(repeating: "#", count: (eighths + 4) / 8)
        return bar + String(repeating: " ", count: Self.barWidth - bar.count)
    }
}
