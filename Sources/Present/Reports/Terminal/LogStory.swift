import ClusterModel
import Facts
import GRDB

/// The last few hours of all nodes' logs, in one timeline.
///
/// Logs are aggregated by event kind, so each kind appears at its last occurrence, with a count. Events logged by
/// several nodes in the same second are merged.
struct LogStory {
    struct Event {
        /// The first node that says so.
        let node: String
        /// How many others say it in the same second.
        let others: Int
        /// Clock time of the last one, as its server wrote it.
        let time: String
        let count: Int
        let text: String
    }

    private static let seconds = 6 * 3600
    private static let maxCount = 40

    /// The oldest first.
    let events: [Event]

    init(_ facts: FactStore) throws {
        let sql = """
            SELECT min(node) AS node, count(*) AS nodes, kind, min(last_at) AS last_at, max(count) AS count, min(text) AS text
            FROM log_event
            WHERE age_seconds <= \(Self.seconds) AND node IS NOT NULL
                -- What a server says at every start, whatever happened.
                AND kind NOT IN ('other', 'ready', 'no-config-file', 'known-identity', 'overcommit-warning', 'huge-pages-warning',
                    'backlog-warning', 'clocksource-warning', 'kernel-bug-warning', 'file-limit')
            GROUP BY kind, substr(last_at, 1, 19)
            ORDER BY min(age_seconds), min(last_at) DESC, min(node) LIMIT \(Self.maxCount)
            """
        events = try facts.read { db in
            try Row.fetchAll(db, sql: sql).reversed().map { row in
                let moment = (row["last_at"] as String?) ?? ""
                let kind = LogEventKind(rawValue: row["kind"])
                // These lines are banners.
                let title = kind == .started || kind == .crash ? kind?.meaning : nil
                return Event(
                    node: row["node"],
                    others: (row["nodes"] as Int) - 1,
                    time: String(moment.drop { $0 != "T" }.dropFirst().prefix(8)),
                    count: row["count"],
                    text: title ?? (row["text"] as String)
                )
            }
        }
    }
}
