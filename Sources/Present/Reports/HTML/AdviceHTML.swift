import Foundation
import Localization
import RuleFormat

/// The texts of rules as HTML: prose in paragraphs, and indented lines as commands, each with its own Copy button.
struct AdviceHTML {
    enum Part: Equatable {
        case prose(String)
        /// Lines that can be pasted as they are.
        case commands(String)
        /// A remark on the same line as a command.
        case note(String)
    }

    let language: Language

    /// Lines of rules are broken near column 120: a shorter one that ends a sentence ends its paragraph.
    private static let shortLine = 90

    func html(_ text: String) -> String {
        Self.parts(text).map { part -> String in
            switch part {
            case .prose(let paragraph): "<p>\(HTML.text(paragraph))</p>"
            case .commands(let lines): command(lines)
            case .note(let paragraph): "<p class=\"note\">\(HTML.text(paragraph))</p>"
            }
        }.joined()
    }

    /// A command block whose Copy button stays hidden unless the page's script runs.
    func command(_ lines: String) -> String {
        """
        <div class="copy"><pre tabindex="0">\(HTML.text(lines))</pre>\
        <button type="button" class="copy-button" hidden>\(language.localized("Copy"))</button></div>
        """
    }

    static func parts(_ text: String) -> [Part] {
        var parts: [Part] = []
        var continues = false
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            let columns = line.hasPrefix("  ") ? columns(line) : []
            if let command = columns.first {
                if continues, columns.count == 1, case .commands(let before)? = parts.last {
                    parts[parts.count - 1] = .commands(before + "\n" + command)
                } else {
                    parts.append(.commands(command))
                }
                // `COMMAND   or   COMMAND`, or `COMMAND   remark`.
                for (before, column) in zip(columns, columns.dropFirst()) {
                    parts.append(["or", "或"].contains(before) ? .commands(column) : .note(column))
                }
                continues = columns.count == 1
            } else if line.allSatisfy(\.isWhitespace) {
                continues = false
            } else {
                if continues, case .prose(let before)? = parts.last {
                    parts[parts.count - 1] = .prose(before + (before.last?.isASCII == true ? " " : "") + line)
                } else {
                    parts.append(.prose(String(line)))
                }
                continues = TextWidth.of(String(line)) >= shortLine || !".:。：".contains(line.last ?? ".")
            }
        }
        return parts
    }

    /// Splits a line at runs of blanks that are outside of quotes.
    private static func columns(_ line: Substring) -> [String] {
        var columns = [""]
        var quote: Character?
        for character in line {
            if quote == nil, character == " ", columns[columns.count - 1].last == " " {
                columns.append("")
                continue
            }
            if quote == nil, "'\"".contains(character) { quote = character } else if character == quote { quote = nil }
            columns[columns.count - 1].append(character)
        }
        return columns.map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }
}
