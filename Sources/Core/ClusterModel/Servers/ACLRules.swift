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
    /// The hashes of its passwords, as ``hash(of:)`` gives them.
    package private(set) var hashes: Set<Secret> = []

    /// Reads `user NAME RULE…`; nil for any other line.
    package init?(_ line: String) {
        var tokens = Self.tokens(line)[...]
        guard tokens.count >= 2, tokens.removeFirst().lowercased() == "user" else { return nil }
        user = tokens.removeFirst()
        for word in tokens { apply(word) }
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

    /// All of its rules, passwords included, in an order that does not depend on the server's.
    package var canonicalForm: Secret {
        let parts = [
            user, isOn ? "on" : "off", nopass ? "nopass" : "", hashText,
            comparableCommands.joined(separator: " "), keys.sorted().joined(separator: " "),
            channels.sorted().joined(separator: " "), selectors.joined(separator: " "),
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
        switch word {
        case "on": isOn = true
        case "off": isOn = false
        case "nopass": nopass = true
        case "resetpass": (nopass, hashes) = (false, [])
        case "allkeys": keys.append("~*")
        case "allchannels": channels.append("&*")
        case "allcommands": commands = ["+@all"]
        case "nocommands": commands = ["-@all"]
        case "reset": (isOn, nopass, hashes, commands, keys, channels) = (false, false, [], [], [], [])
        case "resetkeys": keys = []
        case "resetchannels": channels = []
        case "clearselectors": selectors = []
        default: applyPrefixed(word)
        }
    }

    private mutating func applyPrefixed(_ word: String) {
        switch word.first {
        case "#": hashes.insert(Secret(word.lowercased()))
        // A file written manually has the password itself where the server has its hash.
        case ">": hashes.insert(Secret("#" + SHA256.hex(word.utf8.dropFirst())))
        case "<", "!": break
        case "+", "-": commands.append(word.lowercased())
        case "~", "%": keys.append(word)
        case "&": channels.append(word)
        case "(": selectors.append(word)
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
