/// A query as tokens, comments left out: enough to see its clauses, never to validate its grammar.
package struct SQLTokens: Sendable {
    package struct Token: Sendable, Hashable {
        package enum Kind: Sendable {
            case word, name, text, number, parameter, sign
        }

        package let kind: Kind
        package let text: String
        /// Bytes from the beginning of the query.
        package let start: Int
        package let end: Int
        /// The nesting depth in parentheses and CASE expressions; a parenthesis has the depth of its surroundings.
        package let depth: Int

        /// Whether the token is this keyword, ignoring case; pass the keyword in upper case.
        package func isWord(_ keyword: String) -> Bool { kind == .word && text.uppercased() == keyword }

        package func isSign(_ sign: String) -> Bool { kind == .sign && text == sign }
    }

    package let all: [Token]

    /// - Parameter limit: stops after so many tokens.
    package init(_ sql: String, limit: Int = .max) {
        var scanner = Scanner(bytes: Array(sql.utf8))
        all = scanner.run(limit: limit)
    }
}

private struct Scanner {
    let bytes: [UInt8]
    private var position = 0
    private var depth = 0
    private var tokens: [SQLTokens.Token] = []

    init(bytes: [UInt8]) {
        self.bytes = bytes
    }

    mutating func run(limit: Int) -> [SQLTokens.Token] {
        while position < bytes.count, tokens.count < limit {
            switch bytes[position] {
            case UInt8(ascii: " "), UInt8(ascii: "\n"), UInt8(ascii: "\t"), UInt8(ascii: "\r"): position += 1
            case UInt8(ascii: "-") where next == UInt8(ascii: "-"): skip(past: [UInt8(ascii: "\n")])
            case UInt8(ascii: "/") where next == UInt8(ascii: "*"):
                position += 2
                skip(past: [UInt8(ascii: "*"), UInt8(ascii: "/")])
            case UInt8(ascii: "'"): scanQuoted(UInt8(ascii: "'"), kind: .text)
            case UInt8(ascii: "\""): scanQuoted(UInt8(ascii: "\""), kind: .name)
            case UInt8(ascii: "`"): scanQuoted(UInt8(ascii: "`"), kind: .name)
            case UInt8(ascii: "["): scanQuoted(UInt8(ascii: "]"), kind: .name)
            case UInt8(ascii: ":"), UInt8(ascii: "@"), UInt8(ascii: "$"), UInt8(ascii: "?"): run(.parameter, from: 1)
            case UInt8(ascii: "0")...UInt8(ascii: "9"): run(.number, from: 0, alsoDots: true)
            case let byte where isWordPart(byte): run(.word, from: 0)
            default: scanPunctuation()
            }
        }
        return tokens
    }

    private var next: UInt8? { position + 1 < bytes.count ? bytes[position + 1] : nil }

    private func isWordPart(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "_"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), 0x80...:
            true
        default: false
        }
    }

    private mutating func skip(past end: [UInt8]) {
        while position < bytes.count, !bytes[position...].starts(with: end) { position += 1 }
        position = min(bytes.count, position + end.count)
    }

    /// A quote inside is doubled.
    private mutating func scanQuoted(_ quote: UInt8, kind: SQLTokens.Token.Kind) {
        let start = position
        position += 1
        while position < bytes.count {
            if bytes[position] == quote {
                guard next == quote else { break }
                position += 1
            }
            position += 1
        }
        position = min(bytes.count, position + 1)
        add(kind, start: start, text: String(decoding: bytes[start + 1..<max(start + 1, position - 1)], as: UTF8.self))
    }

    private mutating func run(_ kind: SQLTokens.Token.Kind, from: Int, alsoDots: Bool = false) {
        let start = position
        position += from
        while position < bytes.count, isWordPart(bytes[position]) || (alsoDots && bytes[position] == UInt8(ascii: "."))
        {
            position += 1
        }
        let text = String(decoding: bytes[start..<position], as: UTF8.self)
        if kind == .word, text.uppercased() == "END" { depth = max(0, depth - 1) }
        add(kind, start: start, text: text)
        if kind == .word, text.uppercased() == "CASE" { depth += 1 }
    }

    private mutating func scanPunctuation() {
        let start = position
        position += 1
        if bytes[start] == UInt8(ascii: ")") { depth = max(0, depth - 1) }
        add(.sign, start: start, text: String(decoding: bytes[start..<position], as: UTF8.self))
        if bytes[start] == UInt8(ascii: "(") { depth += 1 }
    }

    private mutating func add(_ kind: SQLTokens.Token.Kind, start: Int, text: String) {
        tokens.append(SQLTokens.Token(kind: kind, text: text, start: start, end: position, depth: depth))
    }
}
