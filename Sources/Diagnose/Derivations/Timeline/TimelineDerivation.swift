import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Puts the events of all logs and of a capture into one order.
package enum TimelineDerivation: Derivation {
    package static func derive(from db: Database) throws -> [TimelineFact] {
        try db.rows("SELECT * FROM log_entry ORDER BY seconds, rowid").map(logged)
            + CapturedSyncs.events(in: db)
    }

    private static func logged(_ row: Row) -> TimelineFact {
        TimelineFact(
            node: row["node"],
            role: row.role ?? .master,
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
}
