package import Foundation
import UserText

/// Encodes JSON with sorted keys, and escapes terminal control and bidirectional characters.
package enum JSONText {
    private static let itemsPerPart = 200

    /// Pretty-prints a value, with a trailing newline.
    ///
    /// The encoder needs ten times the memory of its output, so the long arrays of a document are encoded in parts.
    static func pretty(_ value: JSONValue) throws -> Data {
        guard case .object(let members) = value, !members.isEmpty else {
            return try encode(value, layout: .prettyPrinted)
        }
        var text = Data("{".utf8)
        for (key, member) in members.sorted(by: { $0.key < $1.key }) {
            let parts = parts(of: member)
            for (index, part) in parts.enumerated() {
                var lines = try encode(JSONValue.object([key: part]), layout: .prettyPrinted).dropFirst("{".count)
                    .dropLast("\n}\n".count)
                // A later part omits the line with the key, and only the last part closes the array.
                if index > 0 { lines = lines.dropFirst().drop { $0 != UInt8(ascii: "\n") } }
                if index < parts.count - 1 { lines = lines.dropLast("\n  ]".count) }
                text += lines
                text.append(UInt8(ascii: ","))
            }
        }
        text.removeLast()
        text += Data("\n}\n".utf8)
        return text
    }

    private static func parts(of value: JSONValue) -> [JSONValue] {
        guard case .array(let items) = value, items.count > itemsPerPart else { return [value] }
        return stride(from: 0, to: items.count, by: itemsPerPart).map {
            .array(Array(items[$0...].prefix(itemsPerPart)))
        }
    }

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
        let text = String(decoding: data, as: UTF8.self).escaping { scalar in
            guard scalar.value >= 0x7F, scalar.isUnprintable else { return nil }
            return scalar.utf16.map { String(format: "\\u%04x", $0) }.joined()
        }
        return Data(text.utf8)
    }
}
