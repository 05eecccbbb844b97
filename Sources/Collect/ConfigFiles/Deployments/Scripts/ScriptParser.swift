/// A part of a shell script, in just enough detail to tell which commands run unconditionally.
enum ScriptStatement {
    case command([ScriptToken])
    case subshell([ScriptStatement])
    case loop(variable: ScriptToken, items: [ScriptToken], body: [ScriptStatement])
    case function(name: String, body: [ScriptStatement])
    /// Statements that may run any number of times, or never.
    case uncertain([ScriptStatement], cause: Omission.Cause)
}

/// Groups the tokens of a shell script into statements.
struct ScriptParser {
    private static let maxDepth = 24
    private static let commandEnds: Set = ["\n", ";", ";;", "&", "&&", "||", "|", "(", ")"]
    /// Tokens that have no meaning of their own, since the branches of a condition are not told apart.
    private static let fillers = commandEnds.subtracting(["("]).union(["then", "elif", "else", "do", "!"])
    /// Commands that are expected to succeed, so that `&&` or `||` after them is not a condition.
    private static let preparations = ScriptReader.servers.union([
        "cd", "mkdir", "cp", "mv", "rm", "touch", "chmod", "chown", "sleep", "echo", "printf", "sed", "export", "set",
        "ulimit", "sysctl",
    ])

    private var rest: ArraySlice<ScriptToken>
    private var depth = 0
    private var isComplete = true

    /// Parses a script; nil if a block, a quote or a bracket is not closed.
    static func statements(in lines: [SourceText]) -> [ScriptStatement]? {
        var lexer = ScriptLexer(lines)
        let tokens = lexer.tokens()
        // Only an unclosed word includes the last line break.
        guard tokens.last?.isWord != true else { return nil }
        var parser = ScriptParser(rest: tokens[...])
        let statements = parser.block(until: nil)
        return parser.isComplete ? statements : nil
    }

    private mutating func consume(_ source: String) -> Bool {
        guard rest.first?.source == source else { return false }
        rest.removeFirst()
        return true
    }

    private mutating func block(until end: String?) -> [ScriptStatement] {
        var statements: [ScriptStatement] = []
        while let token = rest.first {
            if let end, consume(end) { return statements }
            if end == "esac", consume(";;") {
                skipPatterns()
            } else if Self.fillers.contains(token.source) {
                rest.removeFirst()
            } else {
                statements += chain()
            }
        }
        if end != nil { isComplete = false }
        return statements
    }

    /// Commands that are joined by `&&` or `||`.
    private mutating func chain() -> [ScriptStatement] {
        var last = pipeline()
        var statements = last
        var succeeds = true
        while let symbol = ["&&", "||"].first(where: { consume($0) }) {
            succeeds = succeeds && last.allSatisfy(Self.isPreparation)
            last = pipeline()
            if !succeeds {
                statements.append(.uncertain(last, cause: .condition))
            } else if symbol == "&&" {
                statements += last
            } else {
                // The handler of a failure may start a server, but its `exit` does not affect a normal run.
                statements.append(.subshell([.uncertain(last, cause: .condition)]))
            }
        }
        return consume("&") ? [.subshell(statements)] : statements
    }

    private static func isPreparation(_ statement: ScriptStatement) -> Bool {
        guard case .command(let tokens) = statement, let name = tokens.first?.source else { return false }
        return preparations.contains(name)
    }

    private mutating func pipeline() -> [ScriptStatement] {
        var stages = [command()]
        while consume("|") { stages.append(command()) }
        return stages.count == 1 ? stages[0] : stages.map(ScriptStatement.subshell)
    }

    private mutating func command() -> [ScriptStatement] {
        depth += 1
        defer { depth -= 1 }
        if depth > Self.maxDepth { rest = [] }
        rest = rest.drop { $0.source == "\n" }
        if consume("{") { return block(until: "}") }
        if consume("(") { return [.subshell(block(until: ")"))] }
        if consume("if") { return [.uncertain(block(until: "fi"), cause: .condition)] }
        if consume("case") {
            skipPatterns()
            return [.uncertain(block(until: "esac"), cause: .condition)]
        }
        if consume("for") { return [loop()] }
        if consume("while") || consume("until") || consume("select") {
            return [.uncertain(block(until: "done"), cause: .loop)]
        }
        let isFunction = consume("function") || rest.dropFirst().prefix(2).map(\.source) == ["(", ")"]
        if isFunction, let name = rest.popFirst() {
            _ = consume("(") && consume(")")
            return [.function(name: name.source, body: command())]
        }
        return [.command(commandTokens())]
    }

    /// Skips to the commands of the next branch of a `case`.
    private mutating func skipPatterns() { rest = rest.drop { ![")", "esac"].contains($0.source) } }

    private mutating func commandTokens() -> [ScriptToken] {
        let tokens = rest.prefix { !Self.commandEnds.contains($0.source) }
        rest.removeFirst(tokens.count)
        return Array(tokens)
    }

    private mutating func loop() -> ScriptStatement {
        let header = commandTokens()
        let following = rest
        let body = block(until: "done")
        guard let variable = header.first else { return .uncertain(body, cause: .loop) }
        let loop = ScriptStatement.loop(variable: variable, items: Array(header.dropFirst(2)), body: body)
        let mayEndEarly = following.dropLast(rest.count).contains { ["break", "continue"].contains($0.source) }
        return mayEndEarly ? .uncertain([loop], cause: .condition) : loop
    }
}
