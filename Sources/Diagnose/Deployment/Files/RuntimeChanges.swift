import ClusterModel
import GRDB

/// What a server's command counters reveal about changes since its start.
///
/// If a file differs from a server that was never changed, the difference is an edit or a command-line option.
package struct RuntimeChanges: Sendable {
    /// The commands whose effect only CONFIG REWRITE saves, and those whose effect ACL SAVE does.
    package static let settingCommands = ["config|set", "module|load", "module|loadex", "module|unload"]
    package static let userCommands = ["acl|setuser", "acl|deluser"]

    /// The commands that have succeeded at least once; servers count subcommands from 7.0 on.
    private let commands: Set<String>

    /// - Throws: a database error if the facts can't be read.
    init(of node: NodeName, in db: Database) throws {
        let sql = "SELECT command FROM command_stat WHERE node = ? AND calls > coalesce(failed, 0)"
        commands = try String.fetchSet(db, sql: sql, arguments: [node])
    }

    init(_ commandStats: [InfoText.Entry]) {
        let succeeded = commandStats.filter { entry in
            let counters = InfoPairs(entry.value)
            return counters.integer("calls") ?? 0 > counters.integer("failed_calls") ?? 0
        }
        commands = Set(succeeded.map { $0.command.lowercased() })
    }

    package var mayIncludeSettings: Bool { isIncomplete || hasRun(["config"] + Self.settingCommands) }
    package var mayIncludeUsers: Bool { isIncomplete || hasRun(["acl"] + Self.userCommands) }
    /// Whether the accepted passwords may differ from those at the start.
    var mayIncludePasswords: Bool { mayIncludeSettings || mayIncludeUsers || hasRun(["acl|load"]) }
    package var mayIncludeRole: Bool { hasRun(["config|resetstat", "replicaof", "slaveof", "failover"]) }

    /// Whether settings or modules were certainly changed; the counters don't show whether CONFIG REWRITE came later.
    package var includesSettings: Bool { hasRun(Self.settingCommands) }

    /// Whether ACL SETUSER or ACL DELUSER has certainly run.
    package var includesUsers: Bool { hasRun(Self.userCommands) }

    /// Whether a command or one of its subcommands has certainly run.
    func includes(command name: String) -> Bool { commands.contains { $0.prefix { $0 != "|" } == name } }

    private var isIncomplete: Bool { commands.isEmpty || hasRun(["config|resetstat"]) }

    private func hasRun(_ names: [String]) -> Bool { !commands.isDisjoint(with: names) }
}
