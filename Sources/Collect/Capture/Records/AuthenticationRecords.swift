/// The passwords that clients sent in plain text, never their values, and the connections that servers refused.
struct AuthenticationRecords {
    struct PasswordKey: Hashable {
        let conversation: Int32
        let command: UInt16
    }

    /// Groups one host's connections to one server by their outcome.
    struct FailureKey: Hashable {
        let conversation: Int32
        /// Client port that the replica announced.
        let replicaPort: Int?
        let isReplica: Bool
        let outcome: Outcome
    }

    enum Outcome: String {
        /// Commands were refused, and no password came.
        case noPassword = "no_password"
        /// A password came after the first refusal.
        case late
        case wrongPassword = "wrong_password"
        case noPermission = "no_permission"
        /// Protected mode.
        case protected
        case tooManyClients = "too_many_clients"
        /// A replica was told to retry later.
        case refused
    }

    private static let limit = 20_000

    private(set) var passwords: [PasswordKey: Occurrences] = [:]
    private(set) var failures: [FailureKey: Occurrences] = [:]
    /// Whether a limit was reached.
    private(set) var isIncomplete = false

    mutating func notePassword(command: UInt16, conversation: Int32, at moment: Moment) {
        passwords[PasswordKey(conversation: conversation, command: command), default: Occurrences()].add(moment)
    }

    /// Counts a finished connection if the server refused it or any of its commands.
    mutating func noteOutcome(of client: ClientState, conversation: Int32, start: Moment) {
        guard let outcome = Self.outcome(of: client) else { return }
        let isReplica = client.marks.contains(.replica)
        let key = FailureKey(
            conversation: conversation,
            replicaPort: isReplica ? client.replica?.replicaPort : nil,
            isReplica: isReplica,
            outcome: outcome
        )
        let hasRoom = failures.count < Self.limit || failures[key] != nil
        if hasRoom {
            failures[key, default: Occurrences()].add(start)
        } else {
            isIncomplete = true
        }
    }

    /// The outcome of authentication; nil if it simply succeeded.
    private static func outcome(of client: ClientState) -> Outcome? {
        let marks = client.marks
        if marks.contains(.wrongPassword) { return .wrongPassword }
        if marks.contains(.noPassword) {
            let hasSentPassword = client.modes.contains(.authenticated)
            return hasSentPassword ? .late : .noPassword
        }
        if marks.contains(.protected) { return .protected }
        if marks.contains(.tooManyClients) { return .tooManyClients }
        if marks.contains(.noPermission) { return .noPermission }
        if marks.contains(.refused), marks.contains(.replica) { return .refused }
        return nil
    }
}
