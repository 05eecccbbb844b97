import RESP

extension RESPServerError {
    /// The error replies that a repair handles specially.
    enum Kind: Hashable {
        case ask
        /// The address is `host:port`, as the cluster announces it.
        case moved(to: String)
        case clusterDown
        case masterDown
        case loading
        case busy
        case notAuthenticated
        case keyExists
        /// MIGRATE has timed out, or has lost its connection to the target.
        case transferFailed
        case failoverInProgress
        case noGoodReplica
        case unknownCommand
        case unknownNode
        case slotAlreadyUnassigned
        /// CLUSTER SETSLOT was sent to a replica.
        case notAMaster
        /// AUTH was sent to a server that requires no password.
        case noPasswordSet
        /// ACL SETUSER was to remove a password that the user lacks.
        case noSuchPassword
        case other
    }

    private static let kindsByCode: [String: Kind] = [
        "ASK": .ask, "CLUSTERDOWN": .clusterDown, "MASTERDOWN": .masterDown, "LOADING": .loading, "BUSY": .busy,
        "NOAUTH": .notAuthenticated, "BUSYKEY": .keyExists, "IOERR": .transferFailed, "INPROG": .failoverInProgress,
        "NOGOODSLAVE": .noGoodReplica,
    ]

    /// For the replies whose code is only ERR.
    private static let kindsByPhrase: [(phrase: String, kind: Kind)] = [
        // This reply quotes the arguments, which may contain any of the other phrases.
        ("unknown command", .unknownCommand),
        // MIGRATE quotes the error of its target.
        ("CLUSTERDOWN", .clusterDown),
        ("BUSYKEY", .keyExists),
        ("Unknown node", .unknownNode),
        ("already unassigned", .slotAlreadyUnassigned),
        ("only with masters", .notAMaster),
        ("without any password", .noPasswordSet),
        ("no password is set", .noPasswordSet),
        ("does not exist", .noSuchPassword),
    ]

    var kind: Kind {
        if code == "MOVED" { return .moved(to: String(text.split(separator: " ").last ?? "")) }
        return Self.kindsByCode[code] ?? Self.kindsByPhrase.first { text.contains($0.phrase) }?.kind ?? .other
    }
}
