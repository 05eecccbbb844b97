import UserText

/// Finds the first rule of a user that no server accepts.
///
/// Source: `ACLSetUser` in `acl.c`.
package struct ACLSyntax {
    package struct Mistake: Sendable {
        /// Described but not quoted, because the rule may be a mistyped password.
        package let text: String
        package var flaw = LineFlaw.likelyMistake
    }

    private var hasAllKeys = false
    private var hasAllChannels = false
    private var isInSelector = false

    /// What is wrong with `user NAME RULE…` or `role NAME RULE…`.
    package static func firstError(in line: String) -> Mistake? {
        var user = ACLSyntax()
        var selector: ACLSyntax?
        for var word in line.split(whereSeparator: \.isWhitespace).dropFirst(2) {
            if selector == nil, word.hasPrefix("(") {
                selector = ACLSyntax(isInSelector: true)
                word.removeFirst()
            }
            let closes = selector != nil && word.hasSuffix(")")
            if closes { word.removeLast() }
            if let text = selector == nil ? user.consume(word) : selector?.consume(word) {
                // The rules that recent releases have added have the form `name=value`.
                return Mistake(text: text, flaw: word.starts(with: /[a-z-]+=/) ? .unlisted : .likelyMistake)
            }
            if closes { selector = nil }
        }
        return selector == nil ? nil : Mistake(text: "a selector whose parenthesis is not closed")
    }

    static func isAboutDatabases(_ word: Substring) -> Bool {
        ["alldbs", "resetdbs"].contains(word.lowercased()) || word.lowercased().hasPrefix("db=")
    }

    static func isAboutRoles(_ word: Substring) -> Bool {
        word.lowercased() == "resetroles" || word.lowercased().hasPrefix("role=")
    }

    private mutating func consume(_ rule: Substring) -> String? {
        let word = rule.lowercased()
        switch word {
        case "allkeys", "~*": hasAllKeys = true
        case "resetkeys": hasAllKeys = false
        case "allchannels", "&*": hasAllChannels = true
        case "resetchannels": hasAllChannels = false
        case "reset" where !isInSelector:
            hasAllKeys = false
            hasAllChannels = false
        case "", "allcommands", "nocommands": break
        default: return Self.isAboutDatabases(rule) || Self.isAboutRoles(rule) ? nil : firstError(in: rule)
        }
        return nil
    }

    private func firstError(in rule: Substring) -> String? {
        let word = rule.lowercased()
        return switch word.first {
        case "%" where !word.dropFirst().prefix { $0 != "~" }.allSatisfy("rw".contains):
            "a key pattern that does not begin with %R~, %W~ or %RW~"
        case "~", "%": hasAllKeys ? "a key pattern after allkeys or ~*, which needs resetkeys before it" : nil
        case "&": hasAllChannels ? "a channel after allchannels or &*, which needs resetchannels before it" : nil
        case "+", "-": Self.misspelling(of: String(word.dropFirst()))
        case _ where isInSelector: "a selector with a rule other than keys, channels or commands"
        case "#", "!":
            word.count == 65 && word.dropFirst().allSatisfy(\.isHexDigit) && word == rule
                ? nil : "a password hash that is not 64 lowercase hex digits"
        case ">", "<": nil
        default: Self.flags.contains(word) ? nil : "a word that is not an ACL rule (a password needs > before it)"
        }
    }

    /// Modules and newer servers add commands and categories, so only near misses count.
    private static func misspelling(of name: String) -> String? {
        let isCategory = name.hasPrefix("@")
        let known = isCategory ? categories : commands
        // Any command may be limited to one first argument: +select|0.
        let first = String(name.prefix { $0 != "|" })
        let name = ServerCommand.containers[first.uppercased()] == nil ? first : name
        guard !known.contains(name), !name.contains("."), name.count <= 64 else { return nil }
        return didYouMean(name, among: known, limit: 1)
            .map { "a misspelt \(isCategory ? "category" : "command"); did you mean \($0)?" }
    }

    static let categories = Set(ServerCommand.categories.keys).union(["@all"])
    private static let commands = Set(ServerCommand.all.map { $0.name.lowercased().replacing(" ", with: "|") })
    private static let flags: Set = [
        "on", "off", "nopass", "resetpass", "clearselectors", "sanitize-payload", "skip-sanitize-payload",
    ]
}
