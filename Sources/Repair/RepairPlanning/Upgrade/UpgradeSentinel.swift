import GRDB

/// A Sentinel that can be told to replace a master.
struct UpgradeSentinel {
    let node: String
    /// The name under which it monitors the master.
    let name: String
    let master: String
    /// Milliseconds.
    let downAfter: Int

    static func read(_ db: Database) throws -> [UpgradeSentinel] {
        try Row.fetchAll(db, sql: "SELECT node, name, master, down_after_ms FROM sentinel_master ORDER BY node, name")
            .map {
                UpgradeSentinel(
                    node: $0["node"],
                    name: $0["name"],
                    master: $0["master"],
                    downAfter: $0["down_after_ms"] ?? 30_000
                )
            }
    }
}
