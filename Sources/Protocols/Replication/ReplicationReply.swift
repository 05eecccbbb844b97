/// A master's reply to a request.
package enum ReplicationReply: Sendable, Hashable {
    case ok
    case pong
    /// A full sync: an RDB file, then the replication stream from this offset.
    case fullResync(id: String, offset: Int)
    /// A partial resync from the requested offset; the replication ID may be new.
    case partialResync(id: String?)
    /// The RDB file comes on a second connection (Valkey 8.0, Redis 8.0 on), for which Redis gives a client ID.
    case secondChannel(client: Int?)
    /// Sent on Valkey's RDB connection: the offset at which the stream continues on the main connection.
    case snapshotEnd(offset: Int, id: String)
    /// A snapshot of slots comes next (Redis 8.4).
    case slotsSnapshot
    /// An error reply, split into code and message; the line is truncated to 200 bytes.
    case refused(code: String, text: String)
    /// Another line, at most 200 bytes of it.
    case other(String)

    /// Parses a line without its CR LF; `$ENDOFF` is the only `$` line that is a reply.
    init(line: some Collection<UInt8>) {
        let text = String(decoding: line.prefix(200), as: UTF8.self)
        let fields = text.split(separator: " ", omittingEmptySubsequences: true).map(String.init)
        switch fields.first {
        case "+OK": self = .ok
        case "+PONG": self = .pong
        case "+FULLRESYNC":
            if fields.count >= 3, let offset = StreamOffset.read(fields[2]) {
                self = .fullResync(id: fields[1], offset: offset)
            } else {
                self = .other(text)
            }
        case "+CONTINUE": self = .partialResync(id: fields.count > 1 ? fields[1] : nil)
        case "+DUALCHANNELSYNC": self = .secondChannel(client: nil)
        case "+RDBCHANNELSYNC", "+RDBCHANNELSYNCSLOTS":
            self = .secondChannel(client: fields.count > 1 ? Int(fields[1]) : nil)
        case "+SLOTSSNAPSHOT": self = .slotsSnapshot
        default:
            if text.hasPrefix("$ENDOFF:"), fields.count >= 2, let offset = StreamOffset.read(fields[0].dropFirst(8)) {
                self = .snapshotEnd(offset: offset, id: fields[1])
            } else if text.hasPrefix("-") {
                let code = fields.first?.dropFirst() ?? ""
                self = .refused(code: String(code), text: fields.dropFirst().joined(separator: " "))
            } else {
                self = .other(text)
            }
        }
    }
}
