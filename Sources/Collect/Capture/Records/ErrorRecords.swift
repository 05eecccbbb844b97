/// The line of an error reply; valid as long as the bytes of that reply.
struct ErrorLine {
    let text: UnsafeRawBufferPointer
    let isTruncated: Bool
    /// The first word, such as `MOVED`.
    let code: String

    /// Nil if the reply was too long to keep, or is truncated within its code, which would read as a different one.
    init?(_ reply: ClientReply) {
        guard let bytes = reply.bytes else { return nil }
        (text, isTruncated) = ErrorReason.line(of: UnsafeRawBufferPointer(start: bytes, count: reply.size))
        let isCodeTruncated = isTruncated && !text.contains(UInt8(ascii: " "))
        if isCodeTruncated { return nil }
        code = ErrorReason.code(text)
    }

    var isRedirection: Bool { code == "MOVED" || code == "ASK" }
}

/// The errors and redirections that clients received.
///
/// The text after an error code may contain keys, values or passwords, so only known safe messages are kept.
struct ErrorRecords {
    struct Key: Hashable {
        let conversation: Int32
        let command: UInt16
        let code: String
        /// A known server message; never text that contains a key or value.
        let reason: String?
        /// For NOPERM: what was refused, and to whom.
        var denied: String?
        var user: String?
    }

    struct RedirectKey: Hashable {
        let conversation: Int32
        let isAsk: Bool
        /// Nil once there are too many redirections to count each slot.
        var slot: Int?
        let target: String
    }

    private static let limit = 20_000

    private(set) var occurrences: [Key: Occurrences] = [:]
    /// The text of the first error of each kind.
    private(set) var messages: [Key: String] = [:]
    private(set) var redirects: [RedirectKey: Occurrences] = [:]
    /// Whether a limit was reached.
    private(set) var isIncomplete = false

    /// Counts an error, and returns the marks to set on its connection.
    ///
    /// - Parameter user: the user of the connection, if known.
    mutating func note(
        _ error: ErrorLine,
        command: UInt16,
        commandName: String,
        conversation: Int32,
        user: String?,
        at moment: Moment
    ) -> ClientMarks {
        let reason = ErrorReason.known(error.text, after: error.code, isTruncated: error.isTruncated)
        var key = Key(conversation: conversation, command: command, code: error.code, reason: reason)
        if error.code == "NOPERM" {
            let denial = ErrorReason.denial(error.text)
            key.denied = denial.object
            key.user = denial.user ?? user
        }
        count(key, at: moment)
        let isFirstOfItsKind = occurrences[key]?.count == 1
        if isFirstOfItsKind { messages[key] = ErrorReason.message(error.text, after: error.code, command: commandName) }
        return Self.marks(for: key, commandName: commandName)
    }

    mutating func count(_ key: Key, at moment: Moment) {
        let hasRoom = occurrences.count < Self.limit || occurrences[key] != nil
        if hasRoom {
            occurrences[key, default: Occurrences()].add(moment)
        } else {
            isIncomplete = true
        }
    }

    /// Counts a redirection; beyond the limit, those of all slots with the same target are counted together.
    mutating func count(redirect: RedirectKey, at moment: Moment) {
        var key = redirect
        if redirects.count >= Self.limit, redirects[key] == nil {
            isIncomplete = true
            key.slot = nil
            // The entries without a slot have an allowance of the same size again.
            let hasRoom = redirects.count < Self.limit * 2 || redirects[key] != nil
            guard hasRoom else { return }
        }
        redirects[key, default: Occurrences()].add(moment)
    }

    /// The marks for an error that shows a problem with authentication or admission; empty for other errors.
    private static func marks(for error: Key, commandName: String) -> ClientMarks {
        switch error.code {
        // Health checks send PING without a password, and treat the error as a sign of life.
        case "NOAUTH" where commandName != "PING": return .noPassword
        // Libraries try some commands on each new connection, and work without them.
        case "NOPERM" where !KnownCommands.optional.contains(commandName): return .noPermission
        case "WRONGPASS": return .wrongPassword
        case "DENIED": return .protected
        case "NOMASTERLINK", "LOADING", "BUSY": return .refused
        case "ERR":
            guard let reason = error.reason else { return [] }
            if reason == "invalid password" { return .wrongPassword }
            // The start of "max number of clients reached", which the snap length may have truncated.
            return reason.hasPrefix("max number of c") ? .tooManyClients : []
        default: return []
        }
    }
}
