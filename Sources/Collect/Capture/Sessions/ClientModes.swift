/// The modes of a client connection beyond plain request and reply.
struct ClientModes: OptionSet {
    let rawValue: UInt8

    /// CLIENT REPLY OFF.
    static let muted = ClientModes(rawValue: 1)
    /// CLIENT REPLY SKIP: the next command is not answered.
    static let skipsNext = ClientModes(rawValue: 2)
    static let monitor = ClientModes(rawValue: 4)
    /// Between MULTI and EXEC or DISCARD.
    static let transaction = ClientModes(rawValue: 8)
    /// AUTH or HELLO with AUTH was sent in plain text.
    static let authenticated = ClientModes(rawValue: 16)
    /// An apparent replica handshake; the connection may become a replication stream at any moment.
    static let handshake = ClientModes(rawValue: 32)
    /// A Sentinel's command connection.
    static let sentinel = ClientModes(rawValue: 64)

    /// Modes that affect how the next request is answered or recorded.
    static let affectingRequests: ClientModes = [.muted, .skipsNext, .handshake]
    /// Modes that change what the next reply is.
    static let affectingReplies: ClientModes = [.monitor, .handshake]
}

/// Client events to report when the connection ends.
struct ClientMarks: OptionSet {
    let rawValue: UInt16

    /// REPLCONF, PSYNC or SYNC: a replica handshake.
    static let replica = ClientMarks(rawValue: 1)
    /// A command other than PING was refused for lack of a password.
    static let noPassword = ClientMarks(rawValue: 2)
    static let wrongPassword = ClientMarks(rawValue: 4)
    static let noPermission = ClientMarks(rawValue: 8)
    /// Rejected by protected mode.
    static let protected = ClientMarks(rawValue: 16)
    static let tooManyClients = ClientMarks(rawValue: 32)
    /// A plain-text request was answered with a TLS record.
    static let answeredTLS = ClientMarks(rawValue: 64)
    /// The client ended the connection with QUIT.
    static let quit = ClientMarks(rawValue: 128)
    /// Refused for another reason: a master that is loading, or has no link itself.
    static let refused = ClientMarks(rawValue: 256)
}
