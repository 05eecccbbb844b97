/// A request from a replica, or from a node that migrates slots.
package enum ReplicationRequest: Sendable, Hashable {
    case ping
    /// The password is not kept.
    case auth
    /// The pairs of one REPLCONF, names in lower case: `listening-port`, `ip-address`, `capa`, `version`, ….
    case replconf([Option])
    /// Requests a partial resync from an offset, or a full sync with `? -1`.
    case psync(id: String?, offset: Int?)
    /// The legacy command, and the fallback of newer replicas; it gets an RDB file without an offset.
    case sync
    /// The replica's offset in bytes.
    case ack(Int)
    /// `CLUSTER SYNCSLOTS` with its arguments: atomic slot migration (Redis 8.4, Valkey 9.0).
    case syncSlots([String])
    /// Anything else, by its first word in capitals; empty where that was too long to keep.
    case other(String)

    package struct Option: Sendable, Hashable {
        package let name: String
        package let value: String

        package init(_ name: String, value: String) {
            self.name = name
            self.value = value
        }
    }

    /// Whether the server replies to this request.
    package var expectsReply: Bool {
        switch self {
        case .ack: false
        case .replconf(let options): options.first?.name != "getack"
        default: true
        }
    }

    init(_ words: CommandWords) {
        let name = words[0].uppercased()
        self =
            switch name {
            case "REPLCONF": Self.replconf(words)
            case "PSYNC":
                .psync(id: ["?", ""].contains(words[1]) ? nil : words[1], offset: StreamOffset.read(words[2]))
            case "SYNC": .sync
            case "PING": .ping
            case "AUTH": .auth
            case "CLUSTER" where words[1].uppercased() == "SYNCSLOTS": .syncSlots((2..<words.count).map { words[$0] })
            default: .other(name)
            }
    }

    private static func replconf(_ words: CommandWords) -> ReplicationRequest {
        if words[1].uppercased() == "ACK", let offset = StreamOffset.read(words[2]) { return .ack(offset) }
        let starts = stride(from: 1, to: words.count, by: 2)
        return .replconf(starts.map { Option(words[$0].lowercased(), value: words[$0 + 1]) })
    }
}
