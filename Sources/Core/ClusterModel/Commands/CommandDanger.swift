/// The harm that a dangerous command can do; this is the only list of such commands.
///
/// Advice never grants a dangerous command because a client was denied it. Rules use the list through `is_dangerous`.
package enum CommandDanger: Sendable, CaseIterable {
    /// Discards a dataset or a node's cluster state.
    case erasesNode
    /// Irreversibly removes or overwrites users, functions or keys.
    case removesObjects
    /// Stops or reconfigures a server, or loads code into it.
    case controlsServer
    /// Pauses or slows down other clients, also after the command has returned.
    case stallsClients
    /// Blocks a server for a time that grows with its dataset.
    case blocksServer
    /// Changes users, slots, roles or connections on which other clients depend.
    case disruptsClients
    /// Any other administrative command; many reveal passwords or the requests of other clients.
    case administrative

    /// The commands in the ACL category `@dangerous` that ordinary applications and their libraries use.
    private static let ordinary: Set = [
        "cluster|replicas", "cluster|slaves", "info", "lastsave", "role", "sort", "sort_ro",
    ]

    /// The first case that lists a command wins.
    private static let byCommand = Dictionary(allCases.flatMap { danger in danger.commands.map { ($0, danger) } }) {
        first,
        _ in first
    }

    private static let containers = Set(byCommand.keys.map { $0.prefix { $0 != "|" } })

    /// Looks up a command, written as `CONFIG SET` or `config|set`; nil if it is not listed.
    package init?(of command: String) {
        guard let danger = Self.byCommand[Self.ruleName(of: command)] else { return nil }
        self = danger
    }

    /// Whether the ACL rule `+name` would allow a dangerous command.
    ///
    /// - Parameter name: a command, a category such as `@all`, or a container such as `config`. Before 7.0, ACL LOG
    ///   reports only the container of a denied subcommand.
    package static func isGranted(by name: String) -> Bool {
        let name = ruleName(of: name)
        if let category = ServerCommand.categories[name] { return category.contains { byCommand[String($0)] != nil } }
        return name == "@all" || containers.contains(name[...]) || byCommand[name] != nil
            || byCommand[String(name.prefix { $0 != "|" })] != nil
    }

    private static func ruleName(of command: String) -> String {
        String(command.lowercased().map { $0 == " " ? "|" : $0 })
    }

    /// The commands, named as in ACL rules.
    var commands: [String] {
        switch self {
        case .erasesNode: ["cluster|reset", "flushall", "flushdb", "swapdb"]
        case .removesObjects:
            [
                "acl|deluser", "cluster|flushslot", "function|delete", "function|flush", "migrate", "restore",
                "restore-asking",
            ]
        case .controlsServer:
            [
                "cluster|flushslots", "config|set", "debug", "module|load", "module|loadex", "replicaof", "shutdown",
                "slaveof",
            ]
        case .stallsClients: ["client|pause", "debug|reload", "debug|segfault", "debug|sleep", "failover", "monitor"]
        case .blocksServer: ["keys", "save"]
        case .disruptsClients:
            [
                "acl|load", "acl|setuser", "client|kill", "client|unblock", "cluster|addslots", "cluster|addslotsrange",
                "cluster|cancelslotmigrations", "cluster|delslots", "cluster|delslotsrange", "cluster|failover",
                "cluster|forget", "cluster|migrateslots", "cluster|migration", "cluster|replicate",
                "cluster|set-config-epoch", "cluster|setslot", "cluster|syncslots", "function|kill", "module|unload",
                "psync", "replconf", "script|debug", "script|flush", "script|kill", "sync",
            ]
        case .administrative:
            (ServerCommand.categories["@dangerous"] ?? []).map(String.init).filter { !Self.ordinary.contains($0) } + [
                "sentinel|config", "sentinel|debug", "sentinel|failover", "sentinel|flushconfig",
                "sentinel|is-master-down-by-addr", "sentinel|monitor", "sentinel|remove", "sentinel|reset",
                "sentinel|set",
                "sentinel|simulate-failure",
            ]
        }
    }
}
