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

    /// Splits a command line at blanks and removes quotes, as in a Dockerfile; nothing is expanded.
    var words: [SourceText] { text.split(using: Self.words).map { SourceText($0, at: place) } }

    /// Splits the `command` of a service, which Compose ends at the first shell operator outside of quotes.
    ///
    /// Source: go-shellwords. It joins the words between backquotes or parentheses, so those become unknown.
    var composeWords: [SourceText] {
        var hasSubstitution = false
        let command = text.map { line in
            let end = Self.firstUnquoted(of: ";&|<>`(", in: line) ?? line.endIndex
            var start = line[..<end]
            hasSubstitution = line[end...].first.map("`(".contains) ?? false
            let lastWord = start.reversed().prefix { !$0.isWhitespace }
            // The number of `2>` is not an argument.
            let isDescriptor = line[end...].first == ">" && lastWord.last?.isNumber == true
            if isDescriptor || hasSubstitution { start.removeLast(lastWord.count) }
            return String(start)
        }
        let words = SourceText(command, at: place).words
        // The rest may be any number of arguments.
        return hasSubstitution ? words + [SourceText(.unknown, at: place), SourceText(.unknown, at: place)] : words
    }

    private static func firstUnquoted(of symbols: String, in line: String) -> String.Index? {
        var openQuote: Character?
        var rest = line[...]
        while let character = rest.first {
            if openQuote == nil, symbols.contains(character) { return rest.startIndex }
            rest.removeFirst()
            switch character {
            case openQuote: openQuote = nil
            case "\"" where openQuote == nil, "'" where openQuote == nil: openQuote = character
            case "\\" where openQuote != "'": _ = rest.popFirst()
            default: break
            }
        }
        return nil
    }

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
