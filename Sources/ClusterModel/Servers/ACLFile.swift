/// An aclfile: one user in each line.
///
/// Source: `ACLLoadFromFile` in `acl.c`. With one wrong line, a comment for example, a server refuses to start.
package struct ACLFile: Sendable {
    package struct User: Sendable {
        package let line: Int
        package let rules: ACLRules

        package init(line: Int, rules: ACLRules) {
            self.line = line
            self.rules = rules
        }
    }

    package private(set) var users: [User] = []
    /// Number of the first line that is not a user, or that names a user a second time.
    package private(set) var badLine: Int?
    /// Number of the first line with a rule for databases, which only Valkey 9.1 and later know.
    package private(set) var databaseLine: Int?

    /// The first rule that no server accepts.
    ///
    /// It is described, not quoted: it may be a mistyped password.
    package private(set) var badRule: (line: Int, what: String)?

    package init(_ text: String) {
        var names: Set<String> = []
        text.forEachLine { number, bytes in
            let line = bytes.text
            guard !line.allSatisfy(\.isWhitespace) else { return }
            guard let rules = ACLRules(line), names.insert(rules.user).inserted else {
                if badLine == nil { badLine = number }
                return
            }
            users.append(User(line: number, rules: rules))
            let words = line.split(whereSeparator: \.isWhitespace).dropFirst(2)
            if badRule == nil, let what = words.lazy.compactMap(Self.mistake).first { badRule = (number, what) }
            if databaseLine == nil, line.split(separator: " ").contains(where: Self.isAboutDatabases) {
                databaseLine = number
            }
        }
    }

    private static func mistake(in rule: Substring) -> String? {
        let word = rule.lowercased().filter { $0 != "(" && $0 != ")" }
        switch word.first {
        case "#", "!":
            return word.count == 65 && word.dropFirst().allSatisfy(\.isHexDigit)
                ? nil : "a password hash that is not 64 hex digits"
        case "+", "-":
            // Modules add categories, so only near misses count.
            let name = String(word.dropFirst(2))
            guard word.dropFirst().first == "@", !categories.contains(name) else { return nil }
            return categories.first { Typing.distance(Array(name.utf8.prefix(32)), Array($0.utf8)) <= 1 }
                .map { "a misspelt category; did you mean @\($0)?" }
        case nil, ">", "<", "~", "%", "&": return nil
        default:
            return flags.contains(word) || isAboutDatabases(word[...])
                ? nil : "a word that is not an ACL rule (a password needs > before it)"
        }
    }

    private static let categories = [
        "all", "admin", "bitmap", "blocking", "connection", "dangerous", "fast", "geo", "hash", "hyperloglog",
        "keyspace", "list",
        "pubsub", "read", "scripting", "set", "slow", "sortedset", "stream", "string", "transaction", "write",
    ]
    private static let flags: Set = [
        "on", "off", "nopass", "reset", "resetpass", "allkeys", "resetkeys", "allchannels", "resetchannels",
        "allcommands",
        "nocommands", "clearselectors", "sanitize-payload", "skip-sanitize-payload",
    ]

    private static func isAboutDatabases(_ word: Substring) -> Bool {
        ["alldbs", "resetdbs"].contains(word.lowercased()) || word.lowercased().hasPrefix("db=")
    }
}
