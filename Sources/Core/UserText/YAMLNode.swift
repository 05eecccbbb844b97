/// A value in a YAML document, with its position; aliases and merge keys are resolved.
package struct YAMLNode: Sendable {
    package typealias Entry = (key: YAMLNode, value: YAMLNode)

    package struct Scalar: Sendable {
        package enum Style: Sendable {
            case plain, quoted, literal, folded
        }

        package let string: String
        package let style: Style
    }

    enum Content: Sendable {
        case scalar(Scalar)
        case sequence([YAMLNode])
        case mapping([Entry])
    }

    let content: Content
    /// The explicit tag, such as `!reset`.
    package let tag: String?
    /// Counted from 1.
    package let line: Int
    package let column: Int

    package var scalar: Scalar? { if case .scalar(let scalar) = content { scalar } else { nil } }
    package var sequence: [YAMLNode]? { if case .sequence(let items) = content { items } else { nil } }
    /// In the order of the file.
    package var mapping: [Entry]? { if case .mapping(let entries) = content { entries } else { nil } }

    /// A scalar as it was written, whatever its type.
    package var string: String? { scalar?.string }

    package subscript(key: String) -> YAMLNode? { mapping?.first { $0.key.string == key }?.value }
}

// MARK: - The types of YAML 1.1

extension YAMLNode {
    /// Only a plain scalar has a type, so a quoted "1" is a string.
    private var typedText: String? {
        guard let scalar, scalar.style == .plain, tag != "tag:yaml.org,2002:str" else { return nil }
        return scalar.string
    }

    /// The digits of a number may be grouped, as in `10_000`.
    private var numberText: String? { typedText.map { $0.utf8.contains(0x5F) ? $0.filter { $0 != "_" } : $0 } }

    package var isNull: Bool { typedText.map(["", "~", "null", "Null", "NULL"].contains) ?? false }

    package var bool: Bool? {
        switch typedText?.lowercased() {
        case "true", "yes", "on": true
        case "false", "no", "off": false
        default: nil
        }
    }

    package var int: Int? {
        guard let text = numberText else { return nil }
        for (prefix, radix) in [("0x", 16), ("0b", 2), ("0o", 8), ("0", 8)] where text.hasPrefix(prefix) && text != "0"
        {
            return Int(text.dropFirst(prefix.count), radix: radix)
        }
        return Int(text)
    }

    package var float: Double? {
        guard let text = numberText else { return nil }
        if text.lowercased() == ".inf" { return .infinity }
        // Swift also accepts words such as `nan`.
        return text.contains(where: \.isNumber) ? Double(text) : nil
    }
}
