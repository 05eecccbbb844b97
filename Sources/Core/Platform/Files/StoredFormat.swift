package import Foundation

/// The version of a JSON object that rcdoctor stores, in its key `schema`; an object without that key has version 1.
///
/// A new optional key needs no new version. Raise it when an earlier release would misread the object.
package struct StoredFormat: Sendable {
    private struct Header: Codable {
        let schema: Int?
    }

    private struct Versioned<Value: Encodable>: Encodable {
        let header: Header
        let value: Value

        func encode(to encoder: any Encoder) throws {
            try header.encode(to: encoder)
            try value.encode(to: encoder)
        }
    }

    /// Several times the journal of a change to all slots.
    private static let maxBytes = 512 << 20

    package let version: Int

    package init(version: Int) { self.version = version }

    package func encode(_ value: some Encodable, using encoder: JSONEncoder = JSONEncoder()) throws -> Data {
        try encoder.encode(Versioned(header: Header(schema: version), value: value))
    }

    /// - Throws: `NewerFormatError` or `DecodingError`.
    package func decode<Value: Decodable>(
        _ type: Value.Type,
        from data: Data,
        in path: String,
        using decoder: JSONDecoder = JSONDecoder()
    ) throws -> Value {
        try requireKnownVersion(of: data, in: path)
        return try decoder.decode(type, from: data)
    }

    /// - Throws: `NewerFormatError`, `DecodingError`, or the reason why the file can't be read.
    package func read<Value: Decodable>(_ type: Value.Type, from path: String) throws -> Value {
        try decode(type, from: Self.contents(of: path), in: path)
    }

    /// Reads a stored file, unless it is so large that it must be another file.
    package static func contents(of path: String) throws -> Data {
        guard (try? FileTree().status(path))?.size ?? 0 <= maxBytes else { throw POSIXError(.EFBIG) }
        return try Data(contentsOf: URL(fileURLWithPath: path))
    }

    /// Damaged data passes, because its decoding will fail.
    package func requireKnownVersion(of data: Data, in path: String) throws(NewerFormatError) {
        guard let found = (try? JSONDecoder().decode(Header.self, from: data))?.schema, found > version else { return }
        throw NewerFormatError(
            description: "\(path) was written by a newer rcdoctor: its format is \(found), and this version reads "
                + "up to \(version). Update rcdoctor."
        )
    }
}

/// A stored file has a format that only a later release can read.
package struct NewerFormatError: Error, CustomStringConvertible {
    package let description: String
}
