/// A line of `CLIENT LIST`: `key=value` fields separated by spaces, more of them with every version.
///
/// Source: `catClientInfoString` in `src/networking.c`.
package struct ClientLine: Sendable, Hashable {
    package enum Kind: String, Sendable {
        case normal, replica, master, pubsub, monitor, migration
    }

    /// Every field as written, known or not; the first duplicate wins.
    private let fields: InfoPairs

    /// Nil for a line without a single field.
    private init?(_ line: Slice<UnsafeBufferPointer<UInt8>>) {
        guard line.contains(UInt8(ascii: "=")) else { return nil }
        fields = InfoPairs(line.text, separator: UInt8(ascii: " "))
    }

    package subscript(_ name: String) -> String? { fields[name] }
    package func integer(_ name: String) -> Int? { fields.integer(name) }

    /// Host and port of the client; nil for a Unix socket.
    package var endpoint: Endpoint? { fields["addr"].flatMap { Endpoint($0) } }

    package var flags: String { fields["flags"] ?? "" }

    /// By the flags: `M` master, `S` replica, `O` monitor, `P` pub/sub; a client may have several.
    package var kind: Kind {
        let flags = flags
        if flags.contains("M") { return .master }
        // Up to 6.x a monitor is a replica too (`OS`), so it is checked first.
        if flags.contains("O") { return .monitor }
        if flags.contains("S") { return .replica }
        if fields["cmd"]?.lowercased().hasPrefix("restore-asking") == true { return .migration }
        return flags.contains("P") ? .pubsub : .normal
    }

    /// Channels, patterns and shard channels.
    package var subscriptions: Int? {
        let counts = ["sub", "psub", "ssub"].compactMap(integer)
        return counts.isEmpty ? nil : counts.reduce(0) { $0.plus($1) }
    }

    /// - Parameter maxCount: how many lines are read, at most.
    package static func parse(_ text: String, maxCount: Int = .max) -> [ClientLine] {
        var text = text
        return text.withUTF8 { bytes in
            bytes.split(maxSplits: maxCount) { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }.prefix(maxCount)
                .compactMap { ClientLine($0) }
        }
    }
}
