import Foundation

extension YAMLNode {
    /// Reads a JSON document, which libyaml may reject; nil if the text is not JSON.
    init?(json text: String) {
        let first = text.utf8.first { !" \t\r\n".utf8.contains($0) }
        guard first == UInt8(ascii: "{") || first == UInt8(ascii: "["), let marked = Self.markingPositions(in: text),
            let value = try? JSONDecoder().decode(MarkedValue.self, from: marked)
        else { return nil }
        self = value.node(line: 1, column: 1)
    }

    /// Puts `LINE COLUMN ` at the start of each string, because the decoder reports neither positions nor order.
    ///
    /// - Returns: nil if the document is nested too deeply.
    private static func markingPositions(in text: String) -> Data? {
        var marked: [UInt8] = []
        var (line, column, depth) = (1, 0, 0)
        var (isInString, isEscaped) = (false, false)
        for byte in text.utf8 {
            marked.append(byte)
            (line, column) = byte == UInt8(ascii: "\n") ? (line + 1, 0) : (line, column + 1)
            if isInString {
                isInString = isEscaped || byte != UInt8(ascii: "\"")
                isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
                continue
            }
            switch Unicode.Scalar(byte) {
            case "\"":
                isInString = true
                marked += "\(line) \(column) ".utf8
            case "{", "[": depth += 1
            case "}", "]": depth -= 1
            default: break
            }
            guard depth < YAMLLoader.maxDepth else { return nil }
        }
        return Data(marked)
    }
}

/// A JSON value whose strings begin with their positions.
private enum MarkedValue: Decodable {
    case string(String)
    /// A number, a Boolean or null.
    case word(String)
    case array([MarkedValue])
    case object([String: MarkedValue])

    init(from decoder: any Decoder) throws {
        let value = try decoder.singleValueContainer()
        if let text = try? value.decode(String.self) {
            self = .string(text)
        } else if let members = try? value.decode([String: MarkedValue].self) {
            self = .object(members)
        } else if let items = try? value.decode([MarkedValue].self) {
            self = .array(items)
        } else if let flag = try? value.decode(Bool.self) {
            self = .word(flag.description)
        } else {
            self = .word(value.decodeNil() ? "null" : try value.decode(Decimal.self).description)
        }
    }

    /// The parameters are the position of a value that has none of its own.
    func node(line: Int, column: Int) -> YAMLNode {
        switch self {
        case .string(let marked):
            let parts = marked.utf8.split(separator: 0x20, maxSplits: 2, omittingEmptySubsequences: false)
                .map { String(decoding: $0, as: UTF8.self) }
            let scalar = YAMLNode.Scalar(string: parts[2], style: .quoted)
            return YAMLNode(content: .scalar(scalar), tag: nil, line: Int(parts[0]) ?? 1, column: Int(parts[1]) ?? 1)
        case .word(let text):
            return YAMLNode(content: .scalar(.init(string: text, style: .plain)), tag: nil, line: line, column: column)
        case .array(let items):
            let nodes = items.map { $0.node(line: line, column: column) }
            return YAMLNode(content: .sequence(nodes), tag: nil, line: line, column: column)
        case .object(let members):
            let entries: [YAMLNode.Entry] = members.map { name, value in
                let key = MarkedValue.string(name).node(line: line, column: column)
                return (key, value.node(line: key.line, column: key.column))
            }.sorted { ($0.key.line, $0.key.column) < ($1.key.line, $1.key.column) }
            let first = entries.first?.key
            return YAMLNode(
                content: .mapping(entries),
                tag: nil,
                line: first?.line ?? line,
                column: first?.column ?? column
            )
        }
    }
}
