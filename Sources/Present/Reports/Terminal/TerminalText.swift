import UserText

/// Sanitizes and wraps server text for a terminal.
package enum TerminalText {
    /// The text for standard output, in which only line breaks and the colours of `TerminalStyle` remain unescaped.
    package static func guarded(_ text: String) -> String {
        guard text.utf8.contains(0x1B) else { return text.printableLines }
        let parts = text.unicodeScalars.split(separator: "\u{1B}", omittingEmptySubsequences: false).map(String.init)
        return parts.enumerated().map { index, part in
            let isColour = TerminalStyle.codes.contains { part.utf8.starts(with: "[\($0)m".utf8) }
            return (index == 0 ? "" : isColour ? "\u{1B}" : "\u{1B}".printable) + part.printableLines
        }.joined()
    }

    /// Breaks at spaces so that no line is wider than `width`; a word that is wider stands alone, and a command is never
    /// broken, so that it can be copied.
    static func wrapped(_ text: String, width: Int) -> [String] {
        text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init).flatMap {
            paragraph -> [String] in
            if paragraph.hasPrefix("  ") { return [paragraph] }
            return TextWrap.lines(shortened(paragraph), width: width)
        }
    }

    /// Longer words are truncated, so that an oversized name can't fill the screen.
    private static let longestWord = 512

    static func shortened(_ paragraph: String) -> String {
        guard paragraph.utf8.count > longestWord else { return paragraph }
        return paragraph.split(separator: " ", omittingEmptySubsequences: false).map { word in
            word.count > longestWord ? "\(word.prefix(longestWord)) (cut: \(word.count) characters)" : String(word)
        }.joined(separator: " ")
    }

    /// Wraps a line of columns, preferably at a gap of two spaces, otherwise between words.
    ///
    /// - Parameters:
    ///   - line: may have colours; no line break at its end.
    ///   - indent: the indentation of continuation lines.
    package static func folded(_ line: String, indent: Int, width: Int) -> String {
        guard TextWidth.withoutColours(line) > width else { return line + "\n" }
        let start = String(repeating: " ", count: indent)
        var lines: [String] = []
        var open = ""
        var rest = Substring(line)
        while !rest.isEmpty {
            let gap = rest.prefix { $0 == " " }
            rest = rest.dropFirst(gap.count)
            let part = rest[..<(rest.firstRange(of: "  ")?.lowerBound ?? rest.endIndex)]
            rest = rest[part.endIndex...]
            if TextWidth.withoutColours(open + gap + part) <= width {
                open += gap + part
                continue
            }
            let margin = open.isEmpty ? String(gap) : start
            if !open.isEmpty { lines.append(open) }
            let pieces = TextWrap.lines(String(part), width: width - max(indent, margin.count))
            lines += pieces.enumerated().map { ($0.offset == 0 ? margin : start) + $0.element }
            open = lines.removeLast()
        }
        return (lines + [open]).joined(separator: "\n") + "\n"
    }

    /// Sanitizes, wraps and indents text; each line ends with a newline.
    package static func paragraph(_ text: String, indent: Int, width: Int) -> String {
        let start = String(repeating: " ", count: indent)
        return wrapped(text.printableLines, width: width - indent).map { start + $0 + "\n" }.joined()
    }

    /// Formats a label followed by text that wraps in its own column.
    ///
    /// `column` is the width reserved for the label. The text is sanitized; the label is not.
    package static func entry(_ label: String, text: String, indent: Int, column: Int, width: Int) -> String {
        let start = String(repeating: " ", count: indent)
        let pad = String(repeating: " ", count: max(1, column - TextWidth.of(label)))
        let rest = String(repeating: " ", count: indent + TextWidth.of(label) + pad.count)
        let lines = wrapped(text.printableLines, width: max(20, width - rest.count))
        return lines.enumerated().map { $0.offset == 0 ? start + label + pad + $0.element : rest + $0.element }
            .joined(separator: "\n") + "\n"
    }
}
