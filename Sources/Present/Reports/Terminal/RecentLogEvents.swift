import ClusterModel
import Facts
import GRDB
import Localization
import Rules
import UserText

/// What the logs of all nodes show of the last few hours, in order.
///
/// A repeated event appears once, at its last occurrence and with a count, so that the list ends with the latest state.
/// Events that several nodes log within the same second are merged.
struct RecentLogEvents {
    struct Event {
        /// The first of the nodes that logged it, in address order.
        let node: String
        /// The number of other nodes that logged it in the same second.
        let others: Int
        /// The time of day of its last occurrence, as the server logged it.
        let time: String
        let count: Int
        let text: String

        /// Such as ` (3×)`; a log keeps only so many entries of a kind.
        var countSuffix: String { count > 1 ? " (\(count)\(count >= LogTimeline.maxEntriesPerKind ? "+" : "")×)" : "" }
    }

    private static let maxAgeSeconds = 6 * 3600

    /// The oldest first.
    let events: [Event]

    /// - Parameter limit: how many of the latest events are kept.
    init(_ facts: FactStore, limit: Int = 40) throws {
        let sql = """
            SELECT min(node) AS node, count(*) AS nodes, min(at) AS at, max(count) AS count, text
            FROM (
                SELECT node, kind, peer, reason, max(at) AS at, text, count(*) AS count FROM timeline
                WHERE age_seconds <= \(Self.maxAgeSeconds) AND kind <> 'sentinel-id'
                GROUP BY node, kind, peer, iif(kind = 'failed', iif(reason = 'other', text, reason), NULL)
            )
            GROUP BY kind, peer, reason, substr(at, 1, 19) ORDER BY min(at) DESC, min(node) LIMIT \(limit)
            """
        events = try facts.read { db in
            try Row.fetchAll(db, sql: sql).reversed().map { row in
                Event(
                    node: row["node"],
                    others: (row["nodes"] as Int) - 1,
                    time: String((row["at"] as String).drop { $0 != "T" }.dropFirst().prefix(8)),
                    count: row["count"],
                    text: row["text"]
                )
            }
        }
    }

    /// The events formatted for a terminal; empty if there are none.
    func text(_ style: TerminalStyle, labels: NodeLabels) -> String {
        guard !events.isEmpty else { return "" }
        return "  \(style.localized("log events"))\n"
            + events.map { event in
                let others = event.others > 0 ? style.language.andMoreLikeIt(event.others) : ""
                let text = "\(labels[event.node])  \(event.text)\(event.countSuffix)\(others)"
                return TerminalText.entry(event.time, text: text.printable, indent: 4, column: 10, width: style.width)
            }.joined()
    }
}
