package import Foundation

/// Encodes JSON with sorted keys, and escapes terminal control and bidirectional characters.
package enum JSONText {
    /// Pretty-prints a value, with a trailing newline.
    static func pretty(_ value: JSONValue) throws -> Data {
        var printer = PrettyPrinter()
        try printer.append(value, depth: 0)
        printer.bytes.append(UInt8(ascii: "\n"))
        return Data(printer.bytes)
    }

    /// Encodes a value on one line, with ISO 8601 dates and a trailing newline.
    package static func line(_ value: some Encodable) throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        encoder.dateEncodingStrategy = .iso8601
        return escapingUnsafeScalars(in: try encoder.encode(value)) + Data("\n".utf8)
    }

    /// The encoder escapes what JSON requires; C1 controls, bidirectional overrides and the like are escaped here.
    ///
    /// These characters occur only in strings, where escaping does not change the value.
    private static func escapingUnsafeScalars(in data: Data) -> Data {
        guard data.contains(where: { $0 >= 0x7F }) else { return data }
        let text = String(decoding: data, as: UTF8.self)
        guard text.unicodeScalars.contains(where: isHarmful) else { return data }
        var result = ""
        for scalar in text.unicodeScalars {
            if isHarmful(scalar) {
                for unit in String(scalar).utf16 {
                    let digits = String(unit, radix: 16)
                    result += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
                }
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
        return Data(result.utf8)
    }

    private static func isHarmful(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value >= 0x7F && TerminalText.isUnsafe(scalar)
    }
}

/// Produces the layout of `JSONEncoder.OutputFormatting.prettyPrinted`.
///
/// The encoder copies the document into a tree of its own, which is slow for the 100,000 values of 1000 nodes.
private struct PrettyPrinter {
    var bytes: [UInt8] = []

    mutating func append(_ value: JSONValue, depth: Int) throws {
        switch value {
        case .null: append("null")
        case .bool(let flag): append(String(flag))
        case .integer(let number): append(String(number))
        case .number(let number) where number.isFinite:
            let digits = String(number)
            append(digits.hasSuffix(".0") ? String(digits.dropLast(2)) : digits)
        case .string(let text) where text.utf8.allSatisfy(Self.needsNoEscape):
            append("\"")
            append(text)
            append("\"")
        case .number, .string: bytes += try JSONText.line(value).dropLast()
        case .array(let elements):
            append("[\n")
            for (index, element) in elements.enumerated() {
                if index > 0 { append(",\n") }
                indent(to: depth + 1)
                try append(element, depth: depth + 1)
            }
            close(with: "]", depth: depth)
        case .object(let members):
            append("{\n")
            for (index, member) in members.sorted(by: { $0.key < $1.key }).enumerated() {
                if index > 0 { append(",\n") }
                indent(to: depth + 1)
                try append(.string(member.key), depth: depth + 1)
                append(" : ")
                try append(member.value, depth: depth + 1)
            }
            close(with: "}", depth: depth)
        }
    }

    private static func needsNoEscape(_ byte: UInt8) -> Bool {
        (0x20..<0x7F).contains(byte) && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "\\")
    }

    private mutating func close(with bracket: String, depth: Int) {
        append("\n")
        indent(to: depth)
        append(bracket)
    }

    private mutating func indent(to depth: Int) { bytes += repeatElement(UInt8(ascii: " "), count: 2 * depth) }

    private mutating func append(_ text: String) {
        var text = text
        text.withUTF8 { bytes += $0 }
    }
}
