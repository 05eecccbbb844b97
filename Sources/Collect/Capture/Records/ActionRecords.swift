import ClusterModel

/// Administrative commands sent to servers, in chronological order.
struct ActionRecords {
    private static let limit = 20_000
    /// Test suites may flush constantly, so read counts are compared only for this many actions.
    private static let comparisonLimit = 50
    /// After these a node may have lost its keys.
    private static let keyLosingCommands: Set<String> = [
        "CLUSTER RESET", "FLUSHALL", "FLUSHDB", "REPLICAOF", "SLAVEOF", "SWAPDB",
    ]

    struct Action {
        let conversation: Int32
        let command: UInt16
        let moment: Moment
        let isSentinel: Bool
        let arguments: ActionArguments
        var refusal: String?
        /// The node's read counts before the action; nil if they are not compared.
        let reads: ReadCount?
    }

    private(set) var all: [Action] = []
    private(set) var isFull = false
    private var compared = 0

    /// Returns whether to compare the node's reads before and after this command, and counts that against the limit.
    mutating func reserveComparison(_ command: String) -> Bool {
        guard Self.keyLosingCommands.contains(command), compared < Self.comparisonLimit else { return false }
        compared += 1
        return true
    }

    mutating func add(_ action: Action) {
        if all.count < Self.limit { all.append(action) } else { isFull = true }
    }

    /// Records an error reply for the conversation's most recent action with this command.
    mutating func noteRefusal(_ command: UInt16, conversation: Int32, code: String) {
        guard let last = all.lastIndex(where: { $0.command == command && $0.conversation == conversation }) else {
            return
        }
        all[last].refusal = code
    }
}

/// Requests that read keys, and those that found nothing.
struct ReadCount {
    var reads = 0
    var misses = 0
}

/// The arguments that describe an action; never a password, a key or a key's value.
struct ActionArguments {
    var name: String?
    var value: String?
    var target: String?
    var subjectID: String?
    var user: String?

    /// Option words that modify a command.
    private static let modifiers: Set<String> = [
        "abort", "all", "force", "hard", "importing", "migrating", "node", "nosave", "save", "soft", "stable",
        "takeover",
        "write",
    ]

    /// Parses the arguments of a command; CONFIG SET yields one entry per setting.
    ///
    /// - Parameter word: the text of a word, nil if it is missing or can't be shown.
    static func read(_ command: String, word: (Int) -> String?) -> [ActionArguments] {
        func modifier(_ place: Int) -> String? {
            word(place).map { $0.lowercased() }.flatMap { modifiers.contains($0) ? $0 : nil }
        }
        func number(_ place: Int) -> String? { word(place).flatMap { Double($0) == nil ? nil : $0 } }
        func id(_ place: Int) -> String? { word(place).flatMap { NodeID($0)?.text } }
        var arguments = ActionArguments()
        switch command {
        case "CONFIG SET": return settings(word)
        case "REPLICAOF", "SLAVEOF", "CLUSTER MEET", "FAILOVER":
            let first = command == "REPLICAOF" || command == "SLAVEOF" ? 1 : 2
            if let host = word(first), let port = word(first + 1).flatMap({ Int($0) }) {
                arguments.target = Endpoint(host: host, port: port).description
            } else if first == 1, word(1)?.lowercased() == "no" {
                arguments.name = "no one"
            }
        case "CLUSTER FORGET", "CLUSTER REPLICATE": arguments.subjectID = id(2)
        case "CLUSTER SETSLOT":
            arguments.value = number(2)
            arguments.name = modifier(3)
            arguments.subjectID = id(4)
        case "CLIENT PAUSE":
            arguments.value = number(2)
            arguments.name = modifier(3)
        case "DEBUG SLEEP": arguments.value = number(2)
        case "ACL SETUSER", "ACL DELUSER": arguments.user = word(2)
        default: arguments.name = modifier(1) ?? modifier(2)
        }
        return [arguments]
    }

    private static func settings(_ word: (Int) -> String?) -> [ActionArguments] {
        var list: [ActionArguments] = []
        for place in stride(from: 2, to: 66, by: 2) {
            guard let setting = word(place) else { break }
            // A word that is not a setting may be anything, even a password.
            let isKnown = KnownDirectives.contains(setting)
            let isSecret = ConfigName.isSecret(setting)
            list.append(
                ActionArguments(
                    name: isKnown ? ConfigName.canonical(setting) : nil,
                    value: isKnown && !isSecret ? word(place + 1) : nil
                )
            )
        }
        return list.isEmpty ? [ActionArguments()] : list
    }
}
