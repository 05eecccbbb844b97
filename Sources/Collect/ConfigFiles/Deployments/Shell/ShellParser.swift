/// A word of a shell script, before expansion.
struct ScriptWord: Sendable {
    indirect enum Part: Sendable {
        case text(String, isQuoted: Bool)
        /// `${name}`, followed by an operator such as `:-` or `##` and its word.
        case variable(String, operation: String, ScriptWord?, isQuoted: Bool)
        case output(ScriptNode, isQuoted: Bool)
        case arithmetic(ScriptWord)
        /// The items of `name=(…)`.
        case list([ScriptWord])
    }

    var parts: [Part] = []
    let place: SourcePlace

    /// Its text, if it has neither quotes nor expansions.
    var literal: String? {
        if parts.count == 1, case .text(let text, false) = parts[0] { text } else { nil }
    }

    mutating func append(_ scalar: Unicode.Scalar, isQuoted: Bool) {
        if case .text(var text, isQuoted)? = parts.last {
            parts.removeLast()
            text.unicodeScalars.append(scalar)
            parts.append(.text(text, isQuoted: isQuoted))
        } else {
            parts.append(.text(String(scalar), isQuoted: isQuoted))
        }
    }
}

indirect enum ScriptNode: Sendable {
    enum Redirection: Sendable {
        case write(ScriptWord, appends: Bool)
        case read(ScriptWord)
    }

    case command([ScriptWord])
    case sequence([ScriptNode])
    case pipeline([ScriptNode])
    case subshell(ScriptNode)
    case not(ScriptNode)
    /// `a && b || c`: each command after the first, with the result on which it runs.
    case chain(ScriptNode, [(runsOn: Bool, command: ScriptNode)])
    case condition(ScriptNode, then: ScriptNode, otherwise: ScriptNode)
    case each(String, [ScriptWord], ScriptNode)
    case loop(ScriptNode, runsOn: Bool, ScriptNode)
    case choice(ScriptWord, [(patterns: [ScriptWord], body: ScriptNode)])
    case function(String, ScriptNode)
    case arithmetic(ScriptWord)
    case redirected(ScriptNode, [Redirection])
}

/// Reads the POSIX shell language, and the parts of bash that start scripts use.
///
/// Parsing never fails: unsupported syntax becomes unknown commands.
struct ShellParser {
    private static let maxDepth = 24
    private let text: [Unicode.Scalar]
    /// The line of each character.
    private let lines: [SourcePlace]
    private var position = 0
    private var depth = 0
    /// The bodies of here-documents that were read ahead, by their start.
    private var skipped: [Int: Int] = [:]

    init(_ source: [SourceText]) {
        text = source.flatMap { Array($0.text.unicodeScalars) + ["\n"] }
        lines = source.flatMap { repeatElement($0.place, count: $0.text.unicodeScalars.count + 1) }
    }

    static func script(_ source: [SourceText]) -> ScriptNode {
        var parser = ShellParser(source)
        var nodes: [ScriptNode] = []
        while parser.next != nil {
            nodes.append(parser.list(until: []))
            // Skip an unmatched closing token.
            parser.advance()
        }
        return .sequence(nodes)
    }

    /// Splits a command line at blanks and removes quotes, as Compose and systemd do; nothing is expanded.
    static func words(_ line: SourceText) -> [SourceText] {
        var words: [String] = []
        var word: String?
        var quote: Character?
        var rest = line.text[...]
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
        return (words + [word].compactMap(\.self)).map { SourceText($0, at: line.place) }
    }

    // MARK: Characters

    private var next: Unicode.Scalar? { position < text.count ? text[position] : nil }

    private var place: SourcePlace {
        position < lines.count ? lines[position] : lines.last ?? SourcePlace(file: "", line: 0)
    }

    private mutating func advance() {
        position += 1
        if let end = skipped[position] { position = end }
    }

    private func isAt(_ word: String) -> Bool {
        position < text.count && text[position...].starts(with: word.unicodeScalars)
    }

    private mutating func consume(_ word: String) -> Bool {
        guard isAt(word) else { return false }
        for _ in word.unicodeScalars { advance() }
        return true
    }

    private static func endsWord(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case " ", "\t", "\n", ";", "&", "|", "<", ">", "(", ")": true
        default: false
        }
    }

    private static func isName(_ scalar: Unicode.Scalar) -> Bool {
        scalar == "_" || scalar.isASCII && (scalar.properties.isAlphabetic || ("0"..."9").contains(scalar))
    }

    private func isAtKeyword(_ word: String) -> Bool {
        let end = position + word.utf8.count
        return isAt(word) && (end >= text.count || Self.endsWord(text[end]))
    }

    private mutating func consumeKeyword(_ word: String) -> Bool { isAtKeyword(word) && consume(word) }

    private mutating func skipBlanks(andLines: Bool = false) {
        while let scalar = next {
            if scalar == " " || scalar == "\t" || andLines && scalar == "\n" {
                advance()
            } else if scalar == "#" {
                while next != nil, next != "\n" { advance() }
            } else if !consume("\\\n") {
                return
            }
        }
    }

    private mutating func name() -> String {
        var name = ""
        while let scalar = next, Self.isName(scalar) {
            name.unicodeScalars.append(scalar)
            advance()
        }
        return name
    }

    /// Enters a nesting level; beyond the limit, discards the remaining input and returns false.
    private mutating func descend() -> Bool {
        depth += 1
        if depth > Self.maxDepth { position = text.count }
        return depth <= Self.maxDepth
    }

    // MARK: Commands

    private mutating func list(until ends: [String]) -> ScriptNode {
        var nodes: [ScriptNode] = []
        while true {
            skipBlanks(andLines: true)
            guard next != nil, next != ")", !isAt(";;"), !ends.contains(where: isAtKeyword) else { break }
            if consume(";") || consume("&") { continue }
            let start = position
            nodes.append(chain())
            if position == start { advance() }
        }
        return .sequence(nodes)
    }

    private mutating func block(until end: String) -> ScriptNode {
        let body = list(until: [end])
        _ = consumeKeyword(end)
        return body
    }

    private mutating func chain() -> ScriptNode {
        let first = pipeline()
        var rest: [(runsOn: Bool, command: ScriptNode)] = []
        while isAt("&&") || isAt("||") {
            let runsOn = consume("&&") || !consume("||")
            skipBlanks(andLines: true)
            rest.append((runsOn, pipeline()))
        }
        return rest.isEmpty ? first : .chain(first, rest)
    }

    private mutating func pipeline() -> ScriptNode {
        let isNegated = consumeKeyword("!")
        var nodes = [command()]
        while !isAt("||"), consume("|&") || consume("|") {
            skipBlanks(andLines: true)
            nodes.append(command())
        }
        let node = nodes.count == 1 ? nodes[0] : .pipeline(nodes)
        return isNegated ? .not(node) : node
    }

    private mutating func command() -> ScriptNode {
        defer { depth -= 1 }
        guard descend() else { return .sequence([]) }
        skipBlanks()
        let whole = compound()
        var words: [ScriptWord] = []
        var redirections: [ScriptNode.Redirection] = []
        while true {
            skipBlanks()
            if redirection(into: &redirections) { continue }
            guard whole == nil else { break }
            if words.count == 1, let name = words[0].literal, consume("()") || consume("( )") {
                skipBlanks(andLines: true)
                return .function(name, command())
            }
            guard let word = word() else { break }
            words.append(word)
        }
        let node = whole ?? .command(words)
        return redirections.isEmpty ? node : .redirected(node, redirections)
    }

    private mutating func compound() -> ScriptNode? {
        if consumeKeyword("if") { return condition() }
        if consumeKeyword("for") { return forLoop() }
        if consumeKeyword("case") { return choice() }
        if consumeKeyword("{") { return block(until: "}") }
        if consumeKeyword("[[") { return test() }
        if consume("((") { return .arithmetic(expression()) }
        for keyword in ["while", "until"] where consumeKeyword(keyword) {
            return .loop(block(until: "do"), runsOn: keyword == "while", block(until: "done"))
        }
        if consumeKeyword("function") {
            skipBlanks()
            let name = word()?.literal ?? ""
            skipBlanks()
            _ = consume("()")
            skipBlanks(andLines: true)
            return .function(name, command())
        }
        guard consume("(") else { return nil }
        let body = list(until: [])
        _ = consume(")")
        return .subshell(body)
    }

    private mutating func condition() -> ScriptNode {
        defer { depth -= 1 }
        guard descend() else { return .sequence([]) }
        let test = block(until: "then")
        let body = list(until: ["elif", "else", "fi"])
        if consumeKeyword("elif") { return .condition(test, then: body, otherwise: condition()) }
        _ = consumeKeyword("else")
        return .condition(test, then: body, otherwise: block(until: "fi"))
    }

    private mutating func forLoop() -> ScriptNode {
        skipBlanks()
        if consume("((") {
            let start = expression()
            let test = expression()
            let step = expression()
            _ = block(until: "do")
            let body = ScriptNode.sequence([block(until: "done"), .arithmetic(step)])
            return .sequence([.arithmetic(start), .loop(.arithmetic(test), runsOn: true, body)])
        }
        let variable = name()
        skipBlanks(andLines: true)
        let all = ScriptWord(parts: [.variable("@", operation: "", nil, isQuoted: true)], place: place)
        let items = consumeKeyword("in") ? words() : [all]
        _ = block(until: "do")
        return .each(variable, items, block(until: "done"))
    }

    private mutating func choice() -> ScriptNode {
        skipBlanks()
        let subject = word() ?? ScriptWord(place: place)
        _ = block(until: "in")
        var branches: [(patterns: [ScriptWord], body: ScriptNode)] = []
        while true {
            skipBlanks(andLines: true)
            guard !consumeKeyword("esac") else { break }
            _ = consume("(")
            var patterns = words()
            while consume("|") { patterns += words() }
            guard consume(")") else { break }
            branches.append((patterns, list(until: ["esac"])))
            _ = consume(";;")
        }
        return .choice(subject, branches)
    }

    /// `[[ … ]]`, in which operators are words.
    private mutating func test() -> ScriptNode {
        var words = [ScriptWord(parts: [.text("[[", isQuoted: false)], place: place)]
        while true {
            skipBlanks(andLines: true)
            guard let scalar = next, !consumeKeyword("]]") else { return .command(words) }
            if let word = word() {
                words.append(word)
            } else {
                let symbol = consume("&&") ? "-a" : consume("||") ? "-o" : String(scalar)
                if symbol.count == 1 { advance() }
                words.append(ScriptWord(parts: [.text(symbol, isQuoted: true)], place: place))
            }
        }
    }

    private mutating func redirection(into list: inout [ScriptNode.Redirection]) -> Bool {
        let isError = isAt("2>")
        if isError || isAt("1>") || isAt("&>") { advance() }
        guard let symbol = ["<<<", "<<-", "<<", "<", ">>", ">&", ">|", ">"].first(where: isAt) else { return false }
        _ = consume(symbol)
        skipBlanks()
        guard let target = word(), !isError else { return true }
        switch symbol {
        case "<<<": break
        case "<<", "<<-": skipDocument(endingWith: target)
        case "<": list.append(.read(target))
        case ">&": list.append(.write(ScriptWord(place: place), appends: true))
        default: list.append(.write(target, appends: symbol == ">>"))
        }
        return true
    }

    /// Marks the body of a here-document, which begins on the next line, as not being commands.
    private mutating func skipDocument(endingWith word: ScriptWord) {
        var end = ""
        for case .text(let part, _) in word.parts { end += part }
        guard position < text.count, let start = text[position...].firstIndex(of: "\n").map({ $0 + 1 }) else { return }
        var from = skipped[start] ?? start
        while from < text.count, let stop = text[from...].firstIndex(of: "\n") {
            let line = String(String.UnicodeScalarView(text[from..<stop]))
            from = stop + 1
            if line.trimmed == end { break }
        }
        skipped[start] = from
    }

    // MARK: Words

    private mutating func words(andLines: Bool = false) -> [ScriptWord] {
        var words: [ScriptWord] = []
        while true {
            skipBlanks(andLines: andLines)
            guard let word = word() else { return words }
            words.append(word)
        }
    }

    private mutating func word(endingAt isEnd: (Unicode.Scalar) -> Bool = Self.endsWord) -> ScriptWord? {
        defer { depth -= 1 }
        guard descend() else { return nil }
        var word = ScriptWord(place: place)
        while let scalar = next, !isEnd(scalar) {
            if consume("\\\n") { continue }
            advance()
            switch scalar {
            case "\\":
                if let escaped = next { word.append(escaped, isQuoted: true) }
                advance()
            case "'":
                word.parts.append(.text("", isQuoted: true))
                while let inner = next, inner != "'" {
                    word.append(inner, isQuoted: true)
                    advance()
                }
                advance()
            case "\"": quoted(into: &word)
            case "$", "`": word.parts.append(expansion(scalar, isQuoted: false))
            case "=" where next == "(":
                advance()
                word.append(scalar, isQuoted: false)
                word.parts.append(.list(words(andLines: true)))
                _ = consume(")")
            default: word.append(scalar, isQuoted: false)
            }
        }
        return word.parts.isEmpty ? nil : word
    }

    private mutating func quoted(into word: inout ScriptWord) {
        if next == "\"" { word.parts.append(.text("", isQuoted: true)) }
        while let scalar = next {
            advance()
            if scalar == "\"" { return }
            if scalar == "$" || scalar == "`" {
                word.parts.append(expansion(scalar, isQuoted: true))
            } else if scalar == "\\", let escaped = next, ["$", "`", "\\", "\n", "\""].contains(escaped) {
                if escaped != "\n" { word.append(escaped, isQuoted: true) }
                advance()
            } else {
                word.append(scalar, isQuoted: true)
            }
        }
    }

    /// What follows a `$` or a backquote.
    private mutating func expansion(_ sign: Unicode.Scalar, isQuoted: Bool) -> ScriptWord.Part {
        defer { depth -= 1 }
        guard descend() else { return .text(.unknown, isQuoted: true) }
        if sign == "`" {
            var line = SourceText("", at: place)
            while let scalar = next, scalar != "`" {
                line.text.unicodeScalars.append(scalar)
                advance()
            }
            advance()
            var inner = ShellParser([line])
            inner.depth = depth
            return .output(inner.list(until: []), isQuoted: isQuoted)
        }
        if consume("((") { return .arithmetic(expression()) }
        if consume("(") {
            let body = list(until: [])
            _ = consume(")")
            return .output(body, isQuoted: isQuoted)
        }
        if consume("{") { return braced(isQuoted: isQuoted) }
        if let scalar = next, "@*#?$!0123456789".unicodeScalars.contains(scalar) {
            advance()
            return .variable(String(scalar), operation: "", nil, isQuoted: isQuoted)
        }
        let variable = name()
        return variable.isEmpty
            ? .text("$", isQuoted: true) : .variable(variable, operation: "", nil, isQuoted: isQuoted)
    }

    private mutating func braced(isQuoted: Bool) -> ScriptWord.Part {
        let isLength = !isAt("#}") && consume("#")
        var variable = consume("@") ? "@" : consume("*") ? "*" : consume("#") ? "#" : name()
        var operation = isLength ? "length" : ""
        var argument: ScriptWord?
        if consume("[") {
            argument = word { $0 == "]" || $0 == "}" }
            _ = consume("]")
            operation += "[]"
        }
        if !isAt("}") {
            let symbols = [":-", ":=", ":+", ":?", "-", "=", "+", "?", "##", "#", "%%", "%"]
            if operation.isEmpty, let symbol = symbols.first(where: isAt), consume(symbol) {
                operation = symbol
            } else {
                variable = ""
                operation = "unknown"
            }
            argument = word { $0 == "}" }
        }
        _ = consume("}")
        return .variable(variable, operation: operation, argument, isQuoted: isQuoted)
    }

    /// Up to and including the next `;` or the `))` that closes it.
    private mutating func expression() -> ScriptWord {
        var word = ScriptWord(place: place)
        var level = 0
        while let scalar = next, !(level == 0 && (consume("))") || consume(";"))) {
            advance()
            level += scalar == "(" ? 1 : scalar == ")" ? -1 : 0
            if scalar == "$" {
                word.parts.append(expansion(scalar, isQuoted: true))
            } else {
                word.append(scalar, isQuoted: true)
            }
        }
        return word
    }
}
