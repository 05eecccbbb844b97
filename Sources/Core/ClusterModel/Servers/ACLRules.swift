/// An ACL user: a line of `ACL LIST` or of an aclfile.
///
/// Password hashes come out only as `Secret`s, which can be compared and never printed.
/// Source: `ACLDescribeUser` in `src/acl.c`.
package struct ACLRules: Sendable, Hashable {
    package let user: String
    package private(set) var isOn = false
    package private(set) var nopass = false
    /// Command rules in the order in which they apply: `+@all -@dangerous +info`.
    package private(set) var commands: [String] = []
    package private(set) var keys: [String] = []
    package private(set) var channels: [String] = []
    package private(set) var selectors: [String] = []
    /// The roles that grant further permissions (Valkey 9.2).
    package private(set) var roles: Set<String> = []
    /// What those roles grant, as far as their definitions are known.
    private var roleRules: [String] = []
    /// The databases that the user may select (Valkey 9.1); nil for all of them.
    package private(set) var databases: Set<Int>?
    /// Whether no `resetchannels` removes the channels that `acl-pubsub-default` grants to a new user.
    package private(set) var keepsDefaultChannels = true
    /// The hashes of its passwords, as ``hash(of:)`` gives them.
    package private(set) var hashes: Set<Secret> = []
    /// The hash of the password that was added last; servers list and save passwords in that order.
    package private(set) var newestHash: Secret?

    /// Reads `user NAME RULE…`; nil for any other line.
    package init?(_ line: String) {
        var tokens = Self.tokens(line)[...]
        guard tokens.count >= 2, tokens.removeFirst().lowercased() == "user" else { return nil }
        user = tokens.removeFirst()
        for word in tokens { apply(word) }
        newestHash = tokens.last { $0.hasPrefix("#") }.map { Secret($0.lowercased()) }
    }

    /// The users among the lines of ACL LIST or of a file, each with the definitions of its roles.
    package static func users(in lines: [String]) -> [ACLRules] {
        let roles = roles(in: lines)
        return lines.compactMap { ACLRules($0)?.defining(roles) }
    }

    /// Reads the lines `role NAME RULE…`, by name.
    package static func roles(in lines: some Sequence<String>) -> [String: ACLRules] {
        let roles = lines.filter { $0.hasPrefix("role ") }.compactMap { ACLRules("user" + $0.dropFirst(4)) }
        return Dictionary(roles.map { ($0.user, $0) }) { _, last in last }
    }

    /// This user, with the definitions of its roles as a part of its ``canonicalForm``.
    package func defining(_ definitions: [String: ACLRules]) -> ACLRules {
        var user = self
        user.roleRules = roles.sorted().compactMap { definitions[$0] }.map { role in
            let commands = Array(role.comparableCommands.drop { $0 == "-@all" })
            let parts = [
                commands, role.keys.sorted(), role.channels.sorted(), role.selectors, [role.databaseRule ?? ""],
            ]
            return parts.joined().joined(separator: " ")
        }
        return user
    }

    /// Creates a new user and applies the arguments of ACL SETUSER to that user.
    package init(user: String, rules: [String] = []) {
        self.user = user
        for rule in rules { apply(rule) }
    }

    /// This user after ACL SETUSER with these arguments.
    package func applying(_ rules: [String]) -> ACLRules {
        var user = self
        for rule in rules { user.apply(rule) }
        return user
    }

    package var passwordCount: Int { hashes.count }

    /// Its passwords, as a value that can be compared and never printed; nil if it has none.
    package var passwordSet: Secret? { hashes.isEmpty ? nil : Secret(hashText) }

    private var hashText: String { hashes.map { $0.reveal() }.sorted().joined(separator: " ") }

    /// Whether this password matches, even if the user is disabled.
    package func accepts(_ password: Secret) -> Bool {
        nopass || hashes.contains(Self.hash(of: password))
    }

    /// A password as servers keep it: `#` and its SHA-256 in hexadecimal.
    package static func hash(of password: Secret) -> Secret { Secret("#" + SHA256.hex(password.reveal().utf8)) }

    /// The restriction to ``databases`` as a rule of ACL SETUSER, such as `db=0,2`; nil if there is none.
    package var databaseRule: String? {
        guard let databases else { return nil }
        return databases.isEmpty ? "resetdbs" : "db=" + databases.sorted().map(String.init).joined(separator: ",")
    }

    /// All of its rules, passwords included, in an order that does not depend on the server's.
    package var canonicalForm: Secret {
        let parts = [
            user, isOn ? "on" : "off", nopass ? "nopass" : "", hashText,
            comparableCommands.joined(separator: " "), keys.sorted().joined(separator: " "),
            channels.sorted().joined(separator: " "), selectors.joined(separator: " "), databaseRule ?? "",
            (roles.sorted() + roleRules).joined(separator: ","),
        ]
        return Secret(parts.joined(separator: "\n"))
    }

    /// Rules about single commands come in the order of a hash table (up to 7.0), which differs from node to node: between
    /// two rules about categories their order means nothing, as long as a subcommand follows its command.
    private var comparableCommands: [String] {
        var result: [String] = []
        var singles: [String] = []
        for rule in Self.withoutRedundant(commands) {
            if rule.dropFirst().hasPrefix("@") {
                result += singles.sorted { $0.dropFirst() < $1.dropFirst() } + [rule]
                singles = []
            } else {
                singles.append(rule)
            }
        }
        return result + singles.sorted { $0.dropFirst() < $1.dropFirst() }
    }

    private mutating func apply(_ word: String) {
        switch word.lowercased() {
        case "on": isOn = true
        case "off": isOn = false
        case "nopass":
            nopass = true
            hashes = []
        case "resetpass":
            nopass = false
            hashes = []
        case "allkeys": keys.append("~*")
        case "allchannels": channels.append("&*")
        case "allcommands": commands = ["+@all"]
        case "nocommands": commands = ["-@all"]
        case "reset": self = ACLRules(user: user)
        case "resetkeys": keys = []
        case "resetchannels":
            channels = []
            keepsDefaultChannels = false
        case "clearselectors": selectors = []
        case "resetroles": roles = []
        case let rule where rule.hasPrefix("role="):
            roles = Set(word.dropFirst(5).split(separator: ",").map(String.init))
        case "alldbs": databases = nil
        case "resetdbs": databases = []
        case let rule where rule.hasPrefix("db="):
            databases = Set(rule.dropFirst(3).split(separator: ",").compactMap { Int($0) })
        default: applyPrefixed(word)
        }
    }

    private mutating func applyPrefixed(_ word: String) {
        let argument = String(decoding: word.utf8.dropFirst(), as: UTF8.self)
        switch word.first {
        case "#":
            hashes.insert(Secret(word.lowercased()))
            nopass = false
        // A file written manually has the password itself where the server has its hash.
        case ">":
            hashes.insert(Self.hash(of: Secret(argument)))
            nopass = false
        case "!": hashes.remove(Secret("#" + argument.lowercased()))
        case "<": hashes.remove(Self.hash(of: Secret(argument)))
        case "+", "-": commands.append(word.lowercased())
        // The server lists a pattern with both permissions without its prefix.
        case "%" where ["%RW~", "%WR~"].contains(word.prefix(4).uppercased()): keys.append(String(word.dropFirst(3)))
        case "~", "%": keys.append(word)
        case "&": channels.append(word)
        // Valkey 9.1.0 lists this default in each selector, and other versions do not.
        case "(": selectors.append(word.replacing(" alldbs ", with: " "))
        default: break
        }
    }

    /// Splits at spaces; a selector in parentheses is one word.
    private static func tokens(_ line: String) -> [String] {
        var result: [String] = []
        var open = ""
        for word in line.split(whereSeparator: \.isWhitespace) {
            if !open.isEmpty || word.hasPrefix("(") {
                open += open.isEmpty ? String(word) : " \(word)"
                if word.hasSuffix(")") {
                    result.append(open)
                    open = ""
                }
            } else {
                result.append(String(word))
            }
        }
        return open.isEmpty ? result : result + [open]
    }
}
