import GRDB

/// Which pod or container had an address at which time; only the histories of containers have this table.
///
/// Times are Unix time in milliseconds.
struct PodHistory {
    /// Keyed by node address, oldest first.
    private var entries: [String: [(since: Int64, pod: String)]] = [:]

    init(_ db: Database) throws {
        guard try db.tableExists("pod") else { return }
        for row in try Row.fetchAll(db, sql: "SELECT node, since, pod FROM pod ORDER BY since") {
            entries[row["node"] as String, default: []].append((row["since"], row["pod"]))
        }
    }

    /// Falls back to the first pod at this address, because downsampling rounds times down.
    func pod(of node: String, at time: Int64) -> String? {
        (entries[node]?.last { $0.since <= time } ?? entries[node]?.first)?.pod
    }

    /// Adds a row if the address is new, or has passed to another pod.
    static func record(_ pod: String, of node: String, at time: Int64, in db: Database) throws {
        try db.execute(
            sql: """
                CREATE TABLE IF NOT EXISTS pod (
                    node TEXT NOT NULL, since INTEGER NOT NULL, pod TEXT NOT NULL, PRIMARY KEY (node, since)
                ) STRICT, WITHOUT ROWID;
                INSERT OR REPLACE INTO pod SELECT ?1, ?2, ?3
                WHERE ?3 IS NOT (SELECT pod FROM pod WHERE node = ?1 ORDER BY since DESC LIMIT 1)
                """,
            arguments: [node, time, pod]
        )
    }
}
