extension ConfigFile {
    /// What the facts have in place of the text of such a line.
    package static let proseCode = "prose"
    /// The least number of words, or of Chinese characters, in a sentence.
    private static let shortestSentence = 4

    /// Whether a line is plainly a sentence, such as an explanation that was pasted with a tutorial's settings.
    ///
    /// A line that may be meant to set a directive never counts, because the server must not start without that setting.
    package func isProse(_ line: ConfigDirective) -> Bool {
        guard !KnownDirectives.contains(line.name), line.argumentCount == line.arguments.count else { return false }
        let text = String(decoding: bytes[line.nameRange], as: UTF8.self) + " " + line.arguments.joined(separator: " ")
        let words = text.split(separator: " ")
        let ideographs = text.unicodeScalars.count(where: \.properties.isIdeographic)
        guard max(words.count, ideographs) >= Self.shortestSentence, [".", "。"].contains(words.last?.last),
            !text.contains(where: "#=".contains)
        else { return false }
        let start = String(line.name.prefix { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) })
        if KnownDirectives.contains(start) {
            return !directives(named: start).isEmpty && Self.isExplanation(text.dropFirst(start.count))
        }
        let resemblesDirective =
            start.contains(where: "-_".contains) || line.name.dropFirst(start.count).hasPrefix(".")
            || start.count > Self.shortestSentence && KnownDirectives.nearest(to: start) != nil
        return !resemblesDirective && text.first.map(Self.beginsSentence) == true
    }

    /// Whether the first word of a line is more likely part of a sentence than a misspelt directive: "Use this file".
    package func beginsWithWord(_ line: ConfigDirective) -> Bool {
        guard !KnownDirectives.contains(line.name), line.name.allSatisfy({ $0.isASCII && $0.isLetter }) else {
            return false
        }
        // `arguments` is empty if the line mentions a password.
        let words = String(decoding: bytes[line.argumentRange], as: UTF8.self).split(whereSeparator: \.isWhitespace)
        guard let next = words.first?.lowercased(), next.allSatisfy(\.isLetter), !["yes", "no"].contains(next) else {
            return false
        }
        let isCapitalized = String(decoding: bytes[line.nameRange], as: UTF8.self).first?.isUppercase == true
        return isCapitalized || words.count { $0.allSatisfy(\.isLetter) } >= Self.shortestSentence
    }

    /// Whether the text after the name of a directive is a colon and then words, rather than a value.
    private static func isExplanation(_ text: Substring) -> Bool {
        guard [":", "："].contains(text.first) else { return false }
        let rest = text.dropFirst().drop(while: \.isWhitespace)
        let word = rest.prefix { $0.isASCII && $0.isLetter }.lowercased()
        return word.isEmpty ? rest.first.map(beginsSentence) == true : articles.contains(word)
    }

    private static let articles: Set = ["a", "an", "the", "this"]

    private static func beginsSentence(_ character: Character) -> Bool {
        character.isUppercase || character.unicodeScalars.allSatisfy(\.properties.isIdeographic)
    }
}
