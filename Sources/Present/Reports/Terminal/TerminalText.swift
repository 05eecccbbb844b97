/// Sanitizes and wraps server text for a terminal.
package enum TerminalText {
    /// Escapes control and format characters except newline, so that a server can't manipulate the terminal.
    package static func clean(_ text: String) -> String {
        guard text.unicodeScalars.contains(where: isUnsafe) else { return text }
        var result = ""
        for scalar in text.unicodeScalars {
            if isUnsafe(scalar) {
                result += "\\u{\(String(scalar.value, radix: 16))}"
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
        return result
    }

    static func isUnsafe(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        // Bidirectional overrides are format characters too, and reverse the reading order.
        case .control, .format, .surrogate, .lineSeparator, .paragraphSeparator: scalar != "\n"
        default: false
        }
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
        return wrapped(clean(text), width: width - indent).map { start + $0 + "\n" }.joined()
    }

    /// Formats a label followed by text that wraps in its own column.
    ///
    /// `column` is the width reserved for the label. The text is sanitized; the label is not.
    package static func entry(_ label: String, text: String, indent: Int, column: Int, width: Int) -> String {
        let start = String(repeating: " ", count: indent)
        let pad = String(repeating: " ", count: max(1, column - TextWidth.of(label)))
        let rest = String(repeating: " ", count: indent + TextWidth.of(label) + pad.count)
        let lines = wrapped(clean(text), width: max(20, width - rest.count))
        return lines.enumerated().map { $0.offset == 0 ? start + label + pad + $0.element : rest + $0.element }
            .joined(separator: "\n") + "\n"
    }
}
