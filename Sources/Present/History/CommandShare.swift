package import Facts
import GRDB

/// The command that a busy node spent most time on between two scans.
package struct CommandShare: Sendable, Codable, Hashable {
    package let node: String
    /// Its pod or container at that time.
    package let pod: String?
    package let command: String
    /// Percent of the time between the scans.
    package let percent: Int
    /// The columns of `load_share` that describe the client; empty if it is not known.
    package let client: [String: String]

    package init(node: String, pod: String? = nil, command: String, percent: Int, client: [String: String]) {
        self.node = node
        self.pod = pod
        self.command = command
        self.percent = percent
        self.client = client
    }

    /// Returns the ten largest shares in the store, largest first.
    ///
    /// - Parameter pod: returns the pod or container of the node at an address.
    package static func all(_ store: FactStore, pod: (String) -> String? = { _ in nil }) throws -> [CommandShare] {
        let columns = ["client_host", "pod", "client_name", "library", "user", "basis"]
        let sql = """
            SELECT s.*, min(100, s.amount * 100 / r.window_ms) AS busy FROM load_share AS s
            JOIN rate AS r ON r.node = s.node AND r.name = 'total_commands_processed'
            WHERE s.part = 'command' ORDER BY busy DESC, s.node LIMIT 10
            """
        return try store.read { db in
            try Row.fetchAll(db, sql: sql).map { row in
                let client = columns.reduce(into: [String: String]()) { $0[$1] = row[$1] }
                return CommandShare(
                    node: row["node"],
                    pod: pod(row["node"]),
                    command: row["command"],
                    percent: row["busy"],
                    client: client
                )
            }
        }
    }
}
