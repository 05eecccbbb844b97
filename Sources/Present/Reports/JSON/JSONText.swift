package import Foundation

/// Encodes JSON with sorted keys, and escapes terminal control and bidirectional characters.
package enum JSONText {
    /// Pretty-prints a value, with a trailing newline.
    static func pretty(_ value: JSONValue) throws -> Data { try encode(value, layout: .prettyPrinted) }

    /// Encodes a value on one line, with ISO 8601 dates and a trailing newline.
    package static func line(_ value: some Encodable) throws -> Data { try encode(value, layout: []) }

    private static func encode(_ value: some Encodable, layout: JSONEncoder.OutputFormatting) throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [layout, .sortedKeys, .withoutEscapingSlashes]
        encoder.dateEncodingStrategy = .iso8601
        return escapingUnsafeScalars(in: try encoder.encode(value)) + Data("\n".utf8)
    }

    /// The encoder escapes what JSON requires; C1 controls, bidirectional overrides and the like are escaped here.
    ///
    /// These characters occur only in strings, where escaping does not change the value.
    private static func escapingUnsafeScalars(in data: Data) -> Data {
        guard data.contains(where: { $0 >= 0x7F }) else { return data }
        let text = String(decoding: data, as: UTF8.self)
        let pieces = text.unicodeScalars.lazy.map { scalar in
            isHarmful(scalar) ? scalar.utf16.map { String(format: "\\u%04x", $0) }.joined() : String(scalar)
        }
        return text.unicodeScalars.contains(where: isHarmful) ? Data(pieces.joined().utf8) : data
    }

    private static func isHarmful(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value >= 0x7F && TerminalText.isUnsafe(scalar)
    }
}
