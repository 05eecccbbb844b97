/// A word or an operator of a shell script.
struct ScriptToken {
    enum Part {
        case text(PartialText)
        case variable(String, isQuoted: Bool)
        /// The commands in `$(…)` or in backquotes.
        case substitution(PartialText)
    }

    /// The token as it is written, so that a quoted word never equals a keyword or an operator.
    let source: String
    /// Empty for an operator.
    var parts: [Part] = []
    let place: SourcePlace

    var isWord: Bool { !parts.isEmpty }
}

/// Splits a shell script into tokens; patterns, arithmetic and `${…}` with an operator become unknown text.
struct ScriptLexer {
    private static let operators = [
        "&&", "||", ";;", "<<<", "<<-", "<<", "&>>", "&>", ">>", ">&", "<&", ">|", "<", ">", "|", "&", ";", "(", ")",
        "\n",
    ]
    private static let separators = Set(" \t\n;&|<>()")

    private let standIn: StandIn
    private let characters: [Character]
    /// The line of each character.
    private let places: [SourcePlace]
    private var rest: ArraySlice<Character>

    init(_ lines: [SourceText]) {
        standIn = StandIn(for: lines.map(\.text))
        let texts = lines.map(\.text).map(standIn.encode)
        characters = texts.flatMap { Array($0) + ["\n"] }
        places = zip(lines, texts).flatMap { line, text in repeatElement(line.place, count: text.count + 1) }
        rest = characters[...]
    }

    mutating func tokens() -> [ScriptToken] {
        var tokens: [ScriptToken] = []
        var delimiterIndices: [Int] = []
        while let character = rest.first {
            let place = places[rest.startIndex]
            if consume(" ") || consume("\t") || consume("\\\n") { continue }
            if character == "#" {
                rest = rest.drop { $0 != "\n" }
            } else if character.isNumber, rest.dropFirst().first == ">" {
                rest.removeFirst()
            } else if !rest.starts(with: "(("), let symbol = Self.operators.first(where: { consume($0) }) {
                tokens.append(ScriptToken(source: symbol, place: place))
                guard symbol == "\n" else { continue }
                for index in delimiterIndices { tokens[index] = hereDocument(endingWith: tokens[index]) }
                delimiterIndices = []
            } else {
                if ["<<", "<<-"].contains(tokens.last?.source) { delimiterIndices.append(tokens.count) }
                tokens.append(word(at: place))
            }
        }
        return tokens
    }

    private mutating func consume(_ text: String) -> Bool {
        guard rest.starts(with: text) else { return false }
        rest.removeFirst(text.count)
        return true
    }

    /// Returns the text before `end`, and skips both.
    private mutating func text(upTo end: Character) -> String {
        let text = rest.prefix { $0 != end }
        rest = rest.dropFirst(text.count + 1)
        return String(text)
    }

    /// Returns the text before the bracket that closes the current level, and skips both.
    private mutating func text(between opening: Character, and closing: Character) -> String {
        let start = rest.startIndex
        var level = 1
        var quote: Character?
        while level > 0, let character = rest.popFirst() {
            switch character {
            case "\\" where quote != "'": rest = rest.dropFirst()
            case quote: quote = nil
            case _ where quote != nil: break
            case "'", "\"": quote = character
            case opening: level += 1
            case closing: level -= 1
            default: break
            }
        }
        return String(characters[start..<rest.startIndex].dropLast())
    }

    private mutating func hereDocument(endingWith delimiter: ScriptToken) -> ScriptToken {
        let end = delimiter.source.filter { !"'\"\\".contains($0) }
        var body = "\n"
        while !rest.isEmpty {
            let line = text(upTo: "\n")
            if line.trimmed == end { break }
            body += line + "\n"
        }
        return ScriptToken(source: body, parts: [.text(.unknown)], place: delimiter.place)
    }

    private mutating func word(at place: SourcePlace) -> ScriptToken {
        let start = rest.startIndex
        var parts: [ScriptToken.Part] = []
        var isQuoted = false
        while let character = rest.first, isQuoted || !Self.separators.contains(character) || rest.starts(with: "((") {
            if consume("\\\n") { continue }
            rest.removeFirst()
            switch character {
            case "\"":
                isQuoted.toggle()
                parts.append(.text(""))
            case "$": parts.append(expansion(isQuoted: isQuoted))
            case "`": parts.append(.substitution(standIn.decode(text(upTo: "`"))))
            case "\\":
                guard let escaped = rest.popFirst() else { break }
                let keepsBackslash = isQuoted && !"$`\"\\".contains(escaped)
                parts.append(literal(keepsBackslash ? "\\\(escaped)" : "\(escaped)"))
            case _ where isQuoted: parts.append(literal(String(character)))
            case "'": parts.append(literal(text(upTo: "'")))
            case _ where character == "(" || character == "=" && consume("("):
                // Arithmetic or an array.
                _ = text(between: "(", and: ")")
                parts.append(.text("\(String(character))\(.unknown)"))
            case "*", "?", "~": parts.append(.text(.unknown))
            case "[", "{":
                rest = rest.drop { !Self.separators.contains($0) && !"]}\"'$".contains($0) }
                _ = consume("]") || consume("}")
                parts.append(.text(.unknown))
            default: parts.append(literal(String(character)))
            }
        }
        return ScriptToken(source: String(characters[start..<rest.startIndex]), parts: parts, place: place)
    }

    private func literal(_ text: String) -> ScriptToken.Part { .text(standIn.decode(text)) }

    private mutating func expansion(isQuoted: Bool) -> ScriptToken.Part {
        if consume("(") {
            let commands = text(between: "(", and: ")")
            return commands.hasPrefix("(") ? .text(.unknown) : .substitution(standIn.decode(commands))
        }
        if consume("{") { return .variable(text(between: "{", and: "}"), isQuoted: isQuoted) }
        let isSpecial = rest.first.map("0123456789@*#?$!".contains) == true
        let name = isSpecial ? rest.prefix(1) : rest.prefix(while: \.isPartOfVariableName)
        rest.removeFirst(name.count)
        return .variable(String(name), isQuoted: isQuoted)
    }
}
