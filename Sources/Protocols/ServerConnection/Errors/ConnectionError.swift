package import ClusterModel
package import RESP

/// Why a server could not be queried, precisely enough to tell dead, frozen, busy and unreachable apart.
package struct ConnectionError: Error, Sendable {
    package enum Kind: Hashable, Sendable {
        /// Nothing listens there.
        case refused
        /// No reply to the connection attempt: host down, packets dropped, or frozen with a full accept queue.
        case connectTimedOut
        case hostUnreachable
        /// No tunnel could be opened through Kubernetes or Docker; the value says why.
        case noTunnel(String)
        /// The name has no address (of the family asked for).
        case unresolvable(host: String)
        /// The resolver did not respond, so no packet was sent to the server.
        case lookupTimedOut(host: String)
        case tls(TLSError)
        /// Connected, but no reply to the TLS handshake: frozen, or a plain port that waits for a command.
        case handshakeTimedOut
        case closedByPeer
        /// Connected, but replies are missing: frozen, or busy with something long.
        case replyTimedOut
        /// The reply is not RESP; the offset counts bytes since the connection began.
        case protocolViolation(offset: Int, what: String)
        /// Too many bytes for one batch, or too much unsolicited data.
        case tooMuchData
        /// The permission does not allow the command; nothing was sent.
        case wouldWrite(command: String)
        /// This host's limit, not the server's.
        case tooManyFileDescriptors
        /// The task was cancelled.
        case cancelled
        /// Used after it was closed by this side.
        case alreadyClosed
        case other(String)
    }

    package let kind: Kind
    package let address: ServerAddress
    /// The replies received before the failure, in the order of the commands.
    ///
    /// They may hold anything the server was asked for, so no description shows them.
    package let replies: [RESPValue]
    /// How many commands were sent in this batch.
    package let commandCount: Int
    /// From the start of the attempt or batch to the error.
    package let milliseconds: Double
    /// The server's last error before it closed: `ERR max number of clients reached`, `DENIED …`.
    package let serverError: RESPServerError?
    package let usesTLS: Bool

    package init(
        _ kind: Kind,
        address: ServerAddress,
        replies: [RESPValue] = [],
        commandCount: Int = 0,
        milliseconds: Double = 0,
        serverError: RESPServerError? = nil,
        usesTLS: Bool = false
    ) {
        self.kind = kind
        self.address = address
        self.replies = replies
        self.commandCount = commandCount
        self.milliseconds = milliseconds
        self.serverError = serverError
        self.usesTLS = usesTLS
    }
}

extension ConnectionError: CustomReflectable {
    /// Keeps replies out of `dump` and debuggers.
    package var customMirror: Mirror { Mirror(self, children: ["text": description]) }
}
