/// One request and its outcome, without any argument other than a key name.
package struct ListedRequest: Sendable {
    package enum Outcome: Sendable, Equatable {
        case ok
        /// A null reply, such as that of GET for a missing key.
        case null
        /// The request became part of a transaction.
        case queued
        /// The request was queued, but its transaction was discarded or aborted.
        case discarded
        /// DEL or UNLINK found none of its keys.
        case noSuchKey
        /// The error code, and as much of the server's text as can't contain user data.
        case error(String)
        case noReply(NoReplyReason)
    }

    /// The addresses of a connection, as `host:port`.
    package struct Connection: Sendable {
        package let client: String
        package let server: String
    }

    package let connection: Connection
    /// `tcp.stream` in Wireshark.
    package let stream: Int
    /// In capitals, with its subcommand; `(unknown)` if the name is not that of a command.
    package let command: String
    /// Nil unless the capture has the start of the connection or its SELECT.
    package let database: Int?
    /// The first key, or the first that matches the selection, escaped for printing; nil unless keys were requested.
    package internal(set) var key: String?
    /// The number of keys that the request names; 0 unless keys were requested.
    package internal(set) var keyCount = 0
    /// When the last byte of the request was captured, in nanoseconds since 1970.
    package internal(set) var time: UInt64
    /// The frame with the last byte of the request.
    package internal(set) var frame: Int
    package internal(set) var requestBytes = 0
    /// Nil without a reply.
    package internal(set) var replyBytes: Int?
    /// Nanoseconds until the first byte of the reply, or until the connection or the capture ended; nil if unknown.
    package internal(set) var wait: UInt64?
    /// Whether the command waits by design, like BLPOP.
    package internal(set) var isBlocking = false
    package internal(set) var outcome = Outcome.noReply(.unmatched)
}

/// Why a request has no reply.
package enum NoReplyReason: Sendable, Equatable {
    case closedByClient, closedByServer, resetByClient, resetByServer
    case captureEnded
    /// CLIENT REPLY OFF or SKIP was in effect.
    case repliesOff
    /// The client disconnected during a blocking command.
    case leftBlockingCommand
    /// The capture lacks the packets that are needed to match a reply to the request.
    case unmatched

    /// Whether the client expected a reply and did not get one.
    package var isFailure: Bool {
        switch self {
        case .closedByClient, .closedByServer, .resetByClient, .resetByServer: true
        case .captureEnded, .repliesOff, .leftBlockingCommand, .unmatched: false
        }
    }

    var isCausedByClient: Bool { self == .closedByClient || self == .resetByClient }
}
