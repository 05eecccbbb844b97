import Foundation

/// A file and line in the user's input.
package struct SourcePlace: Sendable, Hashable, CustomStringConvertible {
    package let file: String
    /// Counted from 1.
    package let line: Int

    package init(file: String, line: Int) {
        self.file = file
        self.line = line
    }

    package var description: String { "\(file):\(line)" }
}

/// A word or a line, and where the user wrote it.
///
/// It may hold a password, so it has no printable form.
package struct SourceText: Sendable, Hashable, CustomReflectable {
    package var text: String
    package let place: SourcePlace

    package init(_ text: String, at place: SourcePlace) {
        self.text = text
        self.place = place
    }

    package var customMirror: Mirror { Mirror(self, children: ["place": place]) }

    /// Splits a command line at blanks and removes quotes, as Compose and systemd do; nothing is expanded.
    var words: [SourceText] {
        var words: [String] = []
        var word: String?
        var quote: Character?
        var rest = text[...]
        while let character = rest.popFirst() {
            if character == quote {
                quote = nil
            } else if quote == nil, character.isWhitespace {
                if let whole = word { words.append(whole) }
                word = nil
            } else {
                if word == nil { word = "" }
                if quote == nil, character == "\"" || character == "'" {
                    quote = character
                } else {
                    word?.append(character == "\\" && quote != "'" ? rest.popFirst() ?? character : character)
                }
            }
        }
        return (words + [word].compactMap(\.self)).map { SourceText($0, at: place) }
    }

    /// The lines of a text that begins at a place.
    static func lines(_ text: String, from place: SourcePlace) -> [SourceText] {
        var parts = text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false)
        if parts.last?.isEmpty == true { parts.removeLast() }
        return parts.enumerated().map { index, part in
            SourceText(
                String(decoding: part.last == 0x0D ? part.dropLast() : part, as: UTF8.self),
                at: SourcePlace(file: place.file, line: place.line + index)
            )
        }
    }
}

extension String {
    /// Stands for text that is known only when the deployment runs: a pod's address, a variable that nothing sets.
    package static let unknown = "\u{E000}"

    /// Whether the string is free of the `unknown` marker.
    package var isKnown: Bool { !unicodeScalars.contains("\u{E000}") }

    /// Nil if a part of it is unknown.
    package var known: String? { isKnown ? self : nil }

    var trimmed: String { trimmingCharacters(in: .whitespacesAndNewlines) }

    /// Whether it holds this text; much faster than `contains` for a whole file.
    package func mentions(_ text: String) -> Bool { withCString { strstr($0, text) != nil } }

    /// The parts before and after the first separator.
    func halves(at separator: Character) -> (head: String, tail: String)? {
        firstIndex(of: separator).map { (String(self[..<$0]), String(self[index(after: $0)...])) }
    }

    /// Whether the string equals `pattern` for some values of the pattern's unknown parts.
    package func mayBe(_ pattern: String) -> Bool {
        pattern.isKnown ? self == pattern : fnmatch(pattern.replacing(Self.unknown, with: "*"), self, 0) == 0
    }

    /// The string without digits, so that sibling names such as node1 and node12 compare equal.
    package var withoutDigits: String { filter { !$0.isNumber } }
}

extension Character {
    var isPartOfVariableName: Bool { isASCII && (isLetter || isNumber || self == "_") }
}

/// Environment variables.
package struct Variables: Sendable {
    var values: [String: SourceText] = [:]
    /// Whether more may be set from outside, so that a missing one is unknown and not empty.
    package var isOpen = false

    package subscript(name: String) -> String? { values[name]?.text }

    mutating func add(_ other: Variables) {
        values.merge(other.values) { $1 }
        isOpen = isOpen || other.isOpen
    }
}

extension Variables {
    /// Reads `NAME=value` lines, as in `.env`; a value may refer to earlier ones.
    init(_ lines: [SourceText]) {
        for line in lines.prefix(2000) {
            let text = String(line.text.trimmed.trimmingPrefix("export "))
            guard !text.hasPrefix("#"), let (name, written) = text.halves(at: "=") else { continue }
            var value = written.trimmed
            let quote = value.first.flatMap { "\"'".contains($0) ? $0 : nil }
            if let quote {
                value = String(value.dropFirst().prefix { $0 != quote })
            } else if let comment = value.firstRange(of: " #") {
                value = String(value[..<comment.lowerBound]).trimmed
            }
            values[name.trimmed] = SourceText(quote == "'" ? value : substituting(in: value), at: line.place)
        }
    }

    /// Replaces `$NAME`, `${NAME}`, `${NAME:-default}` and `$$`, as Compose does.
    ///
    /// What is not set is unknown.
    func substituting(in text: String, depth: Int = 0) -> String {
        guard text.utf8.contains(UInt8(ascii: "$")) else { return text }
        var result = ""
        var rest = text[...]
        while let character = rest.popFirst() {
            guard result.utf8.count < 1 << 16, depth < 8 else { return .unknown }
            guard character == "$", let next = rest.first, next == "$" || next == "{" || next.isPartOfVariableName,
                !next.isNumber
            else {
                result.append(character)
                continue
            }
            if next == "$" {
                result.append(rest.removeFirst())
            } else if next == "{" {
                var level = 0
                let inner = rest.prefix {
                    level += $0 == "{" ? 1 : $0 == "}" ? -1 : 0
                    return level > 0
                }.dropFirst()
                rest = rest[inner.endIndex...].dropFirst()
                let name = inner.prefix(while: \.isPartOfVariableName)
                var form = inner[name.endIndex...]
                var value = self[String(name)]
                if form.first == ":" {
                    form.removeFirst()
                    if value == "" { value = nil }
                }
                let word = substituting(in: String(form.dropFirst()), depth: depth + 1)
                switch form.first {
                case "-": result += value ?? word
                case "+": result += value == nil ? "" : word
                default: result += self[String(name)] ?? .unknown
                }
            } else {
                let name = rest.prefix(while: \.isPartOfVariableName)
                rest = rest[name.endIndex...]
                result += self[String(name)] ?? .unknown
            }
        }
        return result
    }
}
