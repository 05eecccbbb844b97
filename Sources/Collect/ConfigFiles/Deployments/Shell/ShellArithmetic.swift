/// The integer expressions of `$((…))`, `let` and `expr`.
struct ShellArithmetic {
    private static let levels: [Set<String>] = [
        ["||"], ["&&"], ["==", "!="], ["<", "<=", ">", ">="], ["+", "-"], ["*", "/", "%"],
    ]
    private var tokens: ArraySlice<String>
    private let variables: Variables

    /// The value, nil if it is unknown; and the variable that the expression assigns it to.
    static func evaluate(_ text: String, with variables: Variables) -> (value: Int?, assigned: String?) {
        var tokens = tokens(text)
        var assigned: String?
        if tokens.count == 2, ["++", "--"].contains(tokens[0]) { tokens.reverse() }
        if tokens.count > 1, ["=", "++", "--", "+=", "-="].contains(tokens[1]) {
            assigned = tokens[0]
            let operand = tokens.count > 2 ? ["("] + tokens[2...] + [")"] : ["1"]
            tokens = tokens[1] == "=" ? operand : [tokens[0], String(tokens[1].prefix(1))] + operand
        }
        guard tokens.count < 60 else { return (nil, assigned) }
        var reader = ShellArithmetic(tokens: tokens[...], variables: variables)
        let value = reader.binary(0)
        return (reader.tokens.isEmpty ? value : nil, assigned)
    }

    private static func tokens(_ text: String) -> [String] {
        let pairs: Set = ["||", "&&", "==", "!=", "<=", ">=", "++", "--", "+=", "-="]
        var tokens: [String] = []
        var rest = text.prefix(1000).drop(while: \.isWhitespace)
        while !rest.isEmpty {
            var token = rest.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
            if token.isEmpty { token = rest.prefix(pairs.contains(String(rest.prefix(2))) ? 2 : 1) }
            tokens.append(String(token))
            rest = rest[token.endIndex...].drop(while: \.isWhitespace)
        }
        return tokens
    }

    private mutating func binary(_ level: Int) -> Int? {
        guard level < Self.levels.count else { return operand() }
        guard var left = binary(level + 1) else { return nil }
        while let symbol = tokens.first, Self.levels[level].contains(symbol) {
            tokens.removeFirst()
            guard let right = binary(level + 1), let result = Self.apply(symbol, left, right) else { return nil }
            left = result
        }
        return left
    }

    private mutating func operand() -> Int? {
        guard let token = tokens.popFirst() else { return nil }
        if token == "-" { return operand().map { 0 &- $0 } }
        guard token == "(" else { return Int(token) ?? variables[token].flatMap { Int($0) } }
        let value = binary(0)
        return tokens.popFirst() == ")" ? value : nil
    }

    static func apply(_ symbol: String, _ left: Int, _ right: Int) -> Int? {
        switch symbol {
        case "+": left &+ right
        case "-": left &- right
        case "*": left &* right
        case "/": right > 0 ? left / right : nil
        case "%": right > 0 ? left % right : nil
        case "<", "-lt": left < right ? 1 : 0
        case "<=", "-le": left <= right ? 1 : 0
        case ">", "-gt": left > right ? 1 : 0
        case ">=", "-ge": left >= right ? 1 : 0
        case "==", "-eq": left == right ? 1 : 0
        case "!=", "-ne": left != right ? 1 : 0
        case "&&": left != 0 && right != 0 ? 1 : 0
        case "||": left != 0 || right != 0 ? 1 : 0
        default: nil
        }
    }
}
