import Facts
import GRDB

/// The load and latency of a node during a measurement.
package struct NodeLoad: Sendable {
    package let node: String
    /// Share of the measurement in which its main thread worked.
    package let busyPercent: Int
    package let commandsPerSecond: Int
    package let worstMilliseconds: Int
    /// The duration of the measurement.
    package let seconds: Int
    /// Where its time went, largest share first; command names are in upper case.
    package let parts: [(name: String, percent: Int)]

    /// Whether its load and latency are too low to explain slow requests.
    package var isIdleAndQuick: Bool { busyPercent < 50 && worstMilliseconds < 20 }

    static func coversAllNodes(_ store: FactStore) throws -> Bool {
        let sql = "SELECT 1 FROM measurement_gap WHERE reason IN ('no_answer', 'skipped', 'reset') OR command = 'INFO'"
        return try store.read { try Row.fetchOne($0, sql: sql) == nil }
    }

    static func all(_ store: FactStore) throws -> [NodeLoad] {
        try store.read { db in
            let sql = """
                SELECT node, min(100, busy_ms * 100 / max(1, window_ms)), commands * 1000 / max(1, window_ms),
                    worst_ms, (window_ms + 500) / 1000
                FROM ping_series WHERE busy_ms IS NOT NULL ORDER BY 2 DESC, node
                """
            let parts = """
                SELECT coalesce(command, part), percent FROM load_share
                WHERE node = ? AND resource = 'time' AND percent >= 2 ORDER BY amount DESC
                """
            return try Row.fetchAll(db, sql: sql).map { row in
                NodeLoad(
                    node: row[0],
                    busyPercent: row[1],
                    commandsPerSecond: row[2],
                    worstMilliseconds: row[3],
                    seconds: row[4],
                    parts: try Row.fetchAll(db, sql: parts, arguments: [row[0] as String]).map { ($0[0], $0[1]) }
                )
            }
        }
    }
}
