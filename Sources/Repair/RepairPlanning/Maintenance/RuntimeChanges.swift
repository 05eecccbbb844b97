import Facts
import GRDB

/// What a server's command counters reveal about changes since its start.
///
/// If a file differs from a server that was never changed, the difference is an edit or a command-line option.
struct RuntimeChanges {
    private static let userCommands = ["acl|setuser", "acl|deluser"]

    /// The commands that have succeeded at least once; servers count subcommands from 7.0 on.
    private let commands: Set<String>

    /// - Throws: a database error if the facts can't be read.
    init(of node: String, in store: FactStore) throws {
        let sql = "SELECT command FROM command_stat WHERE node = ? AND calls > coalesce(failed, 0)"
        commands = try store.read { try String.fetchSet($0, sql: sql, arguments: [node]) }
    }

    var mayIncludeSettings: Bool { isIncomplete || hasRun(["config", "config|set"]) }
    var mayIncludeUsers: Bool { isIncomplete || hasRun(["acl"] + Self.userCommands) }
    var mayIncludeRole: Bool { hasRun(["config|resetstat", "replicaof", "slaveof", "failover"]) }

    var hasNeverSavedSettings: Bool { hasRun(["config|set"]) && !hasRun(["config|rewrite"]) }

    /// - Parameter action: the action that saves the users of this server.
    func hasNeverSavedUsers(by action: Action) -> Bool {
        hasRun(Self.userCommands) && !hasRun([action == .saveUsers ? "acl|save" : "config|rewrite"])
    }

    private var isIncomplete: Bool { commands.isEmpty || hasRun(["config|resetstat"]) }

    private func hasRun(_ names: [String]) -> Bool { !commands.isDisjoint(with: names) }
}
