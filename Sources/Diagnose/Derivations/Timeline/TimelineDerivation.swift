import ClusterModel
package import Facts
package import GRDB

/// Puts the events of all logs and of a capture into one order.
package enum TimelineDerivation: Derivation {
    /// An RDB file up to this size holds no key, bytes.
    private static let emptyFile = 400

    package static func derive(from db: Database) throws -> [TimelineFact] {
        try db.rows("SELECT * FROM log_entry ORDER BY seconds, rowid").map(logged)
            + db.rows("SELECT * FROM resync WHERE answer IN ('full', 'sync', 'partial') ORDER BY frame").flatMap(
                captured
            )
    }

    private static func logged(_ row: Row) -> TimelineFact {
        TimelineFact(
            node: row["node"],
            role: row["role"],
            kind: row["kind"],
            peer: row.text("peer"),
            reason: row.text("reason"),
            amount: row.number("amount"),
            at: row["at"],
            seconds: row.number("seconds"),
            ageSeconds: row.number("age_seconds"),
            file: row.text("file"),
            text: row.text("text")
        )
    }

    /// The events of one replication connection, all at the time of its start.
    private static func captured(_ row: Row) -> [TimelineFact] {
        func event(_ kind: TimelineKind, reason: String? = nil, amount: Int? = nil) -> TimelineFact {
            TimelineFact(
                node: row["replica"] as String + (row.number("replica_port").map { ":\($0)" } ?? ""),
                role: "replica",
                kind: kind.rawValue,
                peer: row.text("master"),
                reason: reason,
                amount: amount,
                at: row["at"],
                frame: row.number("frame")
            )
        }
        var events = [event(.synced)]
        let isFinished = row.number("transfer_finished") == 1
        if row.text("answer") != "partial" {
            let hadHistory = row.text("asked_replid").map { $0 != "?" && $0 != row.text("replid") } ?? false
            events = [event(.fullSync, amount: hadHistory ? row.number("asked_offset") : nil)]
            let isEmpty = row.number("transfer_seen") ?? .max <= emptyFile
            if isFinished { events.append(event(.synced, amount: isEmpty ? 0 : nil)) }
        }
        guard let byMaster = row.number("closed_by_master") else { return events }
        let isDropped = byMaster == 0 && isFinished && row.number("acks") == 0
        return events + [event(.linkLost, reason: isDropped ? "dropped" : nil)]
    }
}
