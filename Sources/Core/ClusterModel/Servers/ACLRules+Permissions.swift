import Glibc

extension ACLRules {
    /// Whether the user has the permissions that every replica needs.
    package var canReplicate: Bool { RequiredPermissions.replication().missing(from: self).isEmpty }

    /// Whether the user may use the channel on which Sentinels find each other (6.2 on).
    package var allowsSentinelChannel: Bool {
        channels.contains { fnmatch(String($0.dropFirst()), "__sentinel__:hello", 0) == 0 }
    }

    /// ACL SETUSER arguments that reproduce the command rules and on/off state, without passwords.
    package var permissions: [String] {
        let resetsPermissions = ["+@all", "-@all"].contains(commands.first)
        return [isOn ? "on" : "off"] + (resetsPermissions ? [] : ["-@all"]) + commands
    }

    /// Whether the rules allow any of the most harmful commands in `@dangerous`.
    package var allowsDangerous: Bool {
        let commands = CommandDanger.erasesNode.commands + CommandDanger.controlsServer.commands
        // Before 7.0, cluster clients are usually given all of CLUSTER.
        return commands.contains { !$0.hasPrefix("cluster|") && allows($0) }
    }

    /// Whether the rules allow a command, named in lower case as in ACL rules: `config|set`.
    package func allows(_ command: String) -> Bool { Self.allows(command, by: commands) }

    /// Whether two lists of command rules, separated by spaces, allow the same commands.
    ///
    /// Only the commands that either list names and the key commands common to all servers with ACLs are compared. The
    /// categories of other commands vary between versions.
    package static func commandRules(_ one: String, areEquivalentTo other: String) -> Bool {
        let lists = [one, other].map { $0.split(separator: " ").map(String.init) }
        return (namedCommands(in: lists.joined()) + commonKeyCommands).allSatisfy {
            allows($0, by: lists[0]) == allows($0, by: lists[1])
        }
    }

    /// A command that `other` may run and this user may not; nil if there is none.
    ///
    /// - Parameter amongAll: false compares only the key commands common to all servers, for rules that different
    ///   versions have rewritten.
    package func lostCommand(comparedTo other: ACLRules, amongAll: Bool) -> String? {
        guard commands != other.commands else { return nil }
        var names = Self.commonKeyCommands
        if amongAll {
            names += Self.namedCommands(in: commands + other.commands)
            names += ServerCommand.all.map { $0.name.lowercased().replacing(" ", with: "|") }
        }
        return names.first { other.allows($0) && !allows($0) }
    }

    /// Whether the user may run all that applications, and the server itself, usually write to an AOF.
    package var mayReplayOrdinaryWrites: Bool {
        keys.contains("~*") && (Self.ordinaryWrites + ["select"]).allSatisfy(allows)
    }

    /// The write commands that `other` may run, and this user may not.
    package func missingWrites(of other: ACLRules) -> [String] {
        Self.writeCommands.filter { other.allows($0) && !allows($0) }
    }

    private static let writeCommands = ServerCommand.all.filter(\.writes).map {
        $0.name.lowercased().replacing(" ", with: "|")
    }
    private static let ordinaryWrites = Set(writeCommands).intersection(commonKeyCommands).filter {
        ServerCommand.categories["@dangerous"]?.contains($0[...]) != true
    }

    private static let commonKeyCommands = ServerCommand.all
        .filter { $0.firstKey != .none && $0.since < "6.0" && !$0.name.contains(" ") }.map { $0.name.lowercased() }

    private static func namedCommands(in rules: some Sequence<String>) -> [String] {
        rules.map { String($0.dropFirst()) }.filter { !$0.hasPrefix("@") }
    }

    /// Drops rules for single commands that change nothing, such as the last one of `+@all -@dangerous +get`.
    package static func withoutRedundant(_ rules: [String]) -> [String] {
        rules.reduce(into: []) { kept, rule in
            let name = String(rule.dropFirst())
            // Subcommands differ in their categories, and those of modules' commands are not known.
            let isPlain =
                !name.hasPrefix("@") && ServerCommand.find([name]) != nil
                && ServerCommand.containers[name.uppercased()] == nil
                && !kept.contains { $0.dropFirst().hasPrefix(name + "|") }
            if !isPlain || allows(name, by: kept) != rule.hasPrefix("+") { kept.append(rule) }
        }
    }

    /// The last rule that matches a command decides; without one it is forbidden.
    private static func allows(_ command: String, by rules: [String]) -> Bool {
        let container = command.prefix { $0 != "|" }
        return rules.last { rule in
            let name = rule.dropFirst()
            // `+config|get` is about one subcommand and leaves the others as they are.
            guard name.hasPrefix("@") else { return name == command || name == container }
            // The table of categories comes from servers, which lack the SENTINEL command.
            if container == "sentinel" { return ["@all", "@admin", "@dangerous", "@slow"].contains(name) }
            return name == "@all" || ServerCommand.categories[String(name)]?.contains(command[...]) == true
        }?.hasPrefix("+") ?? false
    }
}
