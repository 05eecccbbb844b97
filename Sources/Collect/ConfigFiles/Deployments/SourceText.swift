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
package struct SourceText: Sendable, Hashable {
    package var text: PartialText
    package let place: SourcePlace

    package init(_ text: PartialText, at place: SourcePlace) {
        self.text = text
        self.place = place
    }

    package init(known text: String, at place: SourcePlace) { self.init(PartialText(text), at: place) }

    /// Splits a command line at blanks and removes quotes, as Compose and systemd do; nothing is expanded.
    var words: [SourceText] { text.split(using: Self.words).map { SourceText($0, at: place) } }

    private static func words(in line: String) -> [String] {
        var words: [String] = []
        var rest = line.drop(while: \.isWhitespace)
        while !rest.isEmpty {
            words.append(removeWord(from: &rest))
            rest = rest.drop(while: \.isWhitespace)
        }
        return words
    }

    /// Returns the text before the first blank outside of quotes, without its quotes and escapes.
    private static func removeWord(from rest: inout Substring) -> String {
        var word = ""
        var openQuote: Character?
        while let character = rest.popFirst() {
            switch character {
            case openQuote: openQuote = nil
            case "\"" where openQuote == nil, "'" where openQuote == nil: openQuote = character
            case "\\" where openQuote != "'": word.append(rest.popFirst() ?? character)
            case _ where character.isWhitespace && openQuote == nil: return word
            default: word.append(character)
            }
        }
        return word
    }

    /// The lines of a text that begins at a place.
    static func lines(_ text: PartialText, from start: SourcePlace) -> [SourceText] {
        text.split(using: lines).enumerated().map { offset, line in
            SourceText(line, at: SourcePlace(file: start.file, line: start.line + offset))
        }
    }

    /// Splits the bytes, because a `String` treats CR LF as one character.
    private static func lines(in text: String) -> [String] {
        var lines = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        if let last = lines.last, last.isEmpty { lines.removeLast() }
        return lines.map { line in
            let content = line.last == UInt8(ascii: "\r") ? line.dropLast() : line
            return String(decoding: content, as: UTF8.self)
        }
    }
}
