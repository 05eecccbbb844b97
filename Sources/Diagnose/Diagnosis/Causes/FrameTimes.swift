import GRDB

/// The times of a capture's frames, by which findings of different rules are put on one clock.
struct FrameTimes {
    private struct Stamp {
        let frame: Int64
        let secondsBeforeEnd: Double
        /// RFC 3339.
        let time: String
    }

    /// The tables that date a frame, each with a column for frames and the SQL for their time.
    private static let sources: [(table: String, frame: String, time: String)] =
        tablesWithSpans.flatMap { [($0, "first_frame", "first_at"), ($0, "last_frame", "last_at")] } + [
            ("traffic_action", "frame", "at"), ("traffic_event", "frame", "at"), ("resync", "frame", "at"),
            ("traffic_outage", "frame", "began_at"), ("bus_node", "last_frame", "last_at"),
            ("slow_request", "request_frame", "began_at"), ("slow_request", "reply_frame", "at"),
            ("traffic_stall", "first_frame", "began_at"),
            ("traffic_stall", "last_frame", end(after: "ms / 1000.0", from: "began_at")),
            ("bus_lag", "max_frame", end(after: "ended_s", from: "(SELECT min(first_at) FROM capture_quality)")),
        ]

    private static let tablesWithSpans = [
        "flow", "redirect", "connect_failure", "traffic_command", "traffic_error", "traffic_login", "traffic_sentinel",
        "traffic_unparsed", "bus_message", "bus_gossip",
    ]

    private static func end(after seconds: String, from start: String) -> String {
        "strftime('%Y-%m-%dT%H:%M:%fZ', \(start), (\(seconds)) || ' seconds')"
    }

    /// Sorted by frame.
    private var stamps: [Stamp] = []

    /// Reads the times of the given frames, and the ends of the capture's intervals for frames that no table dates.
    init(of frames: Set<Int64>, in db: Database) throws {
        guard !frames.isEmpty else { return }
        let dated = Self.sources.map { "SELECT \($0.frame), \($0.time) FROM \($0.table) WHERE \($0.frame) IN wanted" }
        let sql = """
            WITH wanted(frame) AS (VALUES \(frames.map { "(\($0))" }.joined(separator: ", "))),
            stamp(frame, time) AS (
                \(dated.joined(separator: " UNION ALL "))
                UNION ALL SELECT last_frame, \(Self.end(after: "seconds", from: "at")) FROM traffic_interval
            )
            SELECT frame, min(time) AS time,
                (julianday((SELECT max(last_at) FROM capture_quality)) - julianday(min(time))) * 86400 AS seconds
            FROM stamp WHERE frame IS NOT NULL GROUP BY frame HAVING seconds IS NOT NULL ORDER BY frame
            """
        stamps = try Row.fetchAll(db, sql: sql).map {
            Stamp(frame: $0["frame"], secondsBeforeEnd: $0["seconds"], time: $0["time"])
        }
    }

    func secondsBeforeEnd(of frame: Int64) -> Double? { stamp(atOrAfter: frame)?.secondsBeforeEnd }

    func time(of frame: Int64) -> String? { stamp(atOrAfter: frame)?.time }

    private func stamp(atOrAfter frame: Int64) -> Stamp? {
        var range = stamps.indices
        while let middle = range.dropFirst(range.count / 2).first {
            range = stamps[middle].frame < frame ? middle + 1..<range.upperBound : range.lowerBound..<middle
        }
        return stamps.dropFirst(range.lowerBound).first
    }
}
