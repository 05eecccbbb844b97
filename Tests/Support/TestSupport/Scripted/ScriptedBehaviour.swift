/// What a ``ScriptedNode`` does to a connection.
package enum ScriptedBehaviour: Sendable {
    /// Replies to each command separately; nil sends no reply.
    case answer(@Sendable ([String]) -> ScriptedReply?)
    /// Accepts, reads and stays silent.
    case neverAnswer
    /// Closes as soon as it has accepted.
    case closeAtOnce
    /// Sends these bytes as soon as it has accepted, then closes: how servers turn clients away.
    case turnAway(String)
    /// Replies to every command with the same bytes, whatever they are.
    case send(String)
    /// Replies to the first command with these bytes and closes.
    case sendAndClose(String)
    /// Sends the first bytes as soon as a command came, then the second ones over and over, for as long as anybody reads.
    case flood(String, then: String)
    /// As `flood`, without waiting for a command.
    case floodAtOnce(String)
    /// Replies as scripted, but closes each connection one byte later than the previous one, in a cycle of this length.
    case cutLater(every: Int, @Sendable ([String]) -> ScriptedReply?)
    /// Replies to every command with these bytes, one at a time.
    case drip(String, everyMilliseconds: Int64)

    /// Replies by command line (`CLUSTER MYID`), and with an error to all other commands.
    package static func table(_ replies: [String: String]) -> ScriptedBehaviour {
        .answer { argv in
            let line = argv.joined(separator: " ")
            return .bytes(replies[line] ?? "-ERR unknown command '\(argv.first ?? "")'\r\n")
        }
    }
}

/// One reply of a ``ScriptedNode``.
package enum ScriptedReply: Sendable {
    /// Raw bytes of the wire.
    case bytes(String)
    /// A bulk string.
    case bulk(String)
    /// A simple string.
    case simple(String)
    /// No reply: the connection is closed.
    case close

    var wire: String {
        switch self {
        case .bytes(let text): text
        case .bulk(let text): "$\(text.utf8.count)\r\n\(text)\r\n"
        case .simple(let text): "+\(text)\r\n"
        case .close: ""
        }
    }
}
