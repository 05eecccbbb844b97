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

    /// The command that the scanner has just completed.
    init(_ scanner: borrowing CommandScanner) {
        if scanner.isArgument(0, name: "REPLCONF") {
            self = Self.replconf(scanner)
        } else if scanner.isArgument(0, name: "PSYNC") {
            let id = scanner.text(1)
            self = .psync(id: id == "?" || id.isEmpty ? nil : id, offset: StreamOffset.read(scanner.text(2)))
        } else if scanner.isArgument(0, name: "SYNC") {
            self = .sync
        } else if scanner.isArgument(0, name: "PING") {
            self = .ping
        } else if scanner.isArgument(0, name: "AUTH") {
            self = .auth
        } else if scanner.isArgument(0, name: "CLUSTER"), scanner.isArgument(1, name: "SYNCSLOTS") {
            self = .syncSlots((2..<max(2, scanner.argumentCount)).map { scanner.text($0) })
        } else {
            self = .other(scanner.text(0).uppercased())
        }
    }

    private static func replconf(_ scanner: borrowing CommandScanner) -> ReplicationRequest {
        if scanner.isArgument(1, name: "ACK"), let offset = StreamOffset.read(scanner.text(2)) {
            return .ack(offset)
        }
        return .replconf(
            stride(from: 1, to: scanner.argumentCount, by: 2).map { index in
                Option(scanner.text(index).lowercased(), value: scanner.text(index + 1))
            }
        )
    }
}
