/// Environment variables.
package struct Variables: Sendable {
    var values: [String: SourceText] = [:]
    /// Whether more may be set from outside, so that a missing one is unknown and not empty.
    package var isOpen = false

    package subscript(name: String) -> PartialText? { values[name]?.text }

    /// Adds other variables, which replace those of the same name.
    mutating func add(_ other: Variables) {
        values.merge(other.values) { _, new in new }
        isOpen = isOpen || other.isOpen
    }
}

// MARK: - Substitution

extension Variables {
    private static let maxValueBytes = 1 << 16
    private static let maxNesting = 8

    /// Replaces `$NAME`, `${NAME}`, `${NAME:-default}` and `$$`, as Compose does.
    ///
    /// What is not set is unknown.
    func substituting(in text: String, depth: Int = 0) -> PartialText {
        guard text.utf8.contains(UInt8(ascii: "$")) else { return PartialText(text) }
        guard depth < Self.maxNesting else { return .unknown }
        var result: PartialText = ""
        var rest = text[...]
        while let character = rest.popFirst() {
            guard result.byteCount < Self.maxValueBytes else { return .unknown }
            if character == "$" {
                result += expandReference(atStartOf: &rest, depth: depth)
            } else {
                result.append(character)
            }
        }
        return result
    }

    /// Removes the reference that follows a dollar sign, and returns what replaces both.
    private func expandReference(atStartOf rest: inout Substring, depth: Int) -> PartialText {
        switch rest.first {
        case "$":
            rest.removeFirst()
            return "$"
        case "{":
            return value(ofExpression: Self.removeBracedText(from: &rest), depth: depth)
        case let first? where first.isPartOfVariableName && !first.isNumber:
            let name = rest.prefix(while: \.isPartOfVariableName)
            rest = rest[name.endIndex...]
            return self[String(name)] ?? .unknown
        default:
            // No reference follows, so the dollar sign is literal.
            return "$"
        }
    }

    /// Removes the text from the opening brace to the matching one, and returns what is between them.
    private static func removeBracedText(from rest: inout Substring) -> Substring {
        var level = 0
        let beforeClosingBrace = rest.prefix { character in
            if character == "{" { level += 1 }
            if character == "}" { level -= 1 }
            return level > 0
        }
        rest = rest[beforeClosingBrace.endIndex...].dropFirst()
        return beforeClosingBrace.dropFirst()
    }

    /// The value of `NAME`, `NAME-default` or `NAME+replacement`; a colon before the sign treats an empty value as unset.
    private func value(ofExpression expression: Substring, depth: Int) -> PartialText {
        let name = expression.prefix(while: \.isPartOfVariableName)
        let value = self[String(name)]
        var modifier = expression[name.endIndex...]
        var valueIfSet = value
        if modifier.first == ":" {
            modifier.removeFirst()
            if value == "" { valueIfSet = nil }
        }
        // Something outside may set the variable.
        if value == nil, isOpen { return .unknown }
        let sign = modifier.first
        let operand = substituting(in: String(modifier.dropFirst()), depth: depth + 1)
        switch sign {
        case "-": return valueIfSet ?? operand
        case "+": return valueIfSet == nil ? "" : operand
        default: return value ?? .unknown
        }
    }
}
