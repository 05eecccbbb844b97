import GRDB

/// Limits the size of a history by averaging and deleting old data, within a transaction of the caller.
///
/// Times and durations are in milliseconds.
struct HistoryRetention {
    private static let maxAge = 400 * Milliseconds.day
    private static let maxMeasurementAge = 14 * Milliseconds.day
    /// A problem that flaps for a year must not fill the disk.
    private static let maxEvents = 200_000
    /// The share of the file that is available to snapshots.
    private static let maxSnapshotBytes = 128 << 20

    let db: Database
    let now: Int64

    func apply() throws {
        try averageSamples(olderThan: Milliseconds.day, over: 5 * Milliseconds.minute)
        try averageSamples(olderThan: 14 * Milliseconds.day, over: Milliseconds.hour)
        try deleteExpiredRows()
        try deleteExcessEvents()
        try thinSnapshots(olderThan: 2 * Milliseconds.day)
        try deleteExcessSnapshots()
    }

    /// Replaces the samples of each node in each interval with one sample at the start of the interval.
    private func averageSamples(olderThan age: Int64, over interval: Int64) throws {
        // The cutoff is rounded down, so that only complete intervals are averaged.
        let cutoff = (now - age) / interval * interval
        let arguments: StatementArguments = ["interval": interval, "cutoff": cutoff]
        // An interval whose samples are all at its start has been averaged already, and is skipped.
        try db.execute(
            sql: """
                CREATE TEMP TABLE thinned AS
                SELECT time / :interval * :interval AS time, node,
                    avg(memory), avg(operations), avg(clients), max(lag), avg(latency)
                FROM sample WHERE time < :cutoff AND time / :interval IN (
                    SELECT DISTINCT time / :interval FROM sample WHERE time < :cutoff AND time % :interval <> 0
                ) GROUP BY 1, 2
                """,
            arguments: arguments
        )
        try db.execute(sql: "DELETE FROM sample WHERE time < :cutoff AND time % :interval <> 0", arguments: arguments)
        try db.execute(sql: "INSERT OR REPLACE INTO sample SELECT * FROM thinned; DROP TABLE thinned")
    }

    private func deleteExpiredRows() throws {
        let cutoff = now - Self.maxAge
        try db.execute(sql: "DELETE FROM sample WHERE time < ?", arguments: [cutoff])
        try db.execute(sql: "DELETE FROM event WHERE time < ?", arguments: [cutoff])
        try db.execute(sql: "DELETE FROM episode WHERE closed < ?", arguments: [cutoff])
        try db.execute(sql: "DELETE FROM member WHERE last < ?", arguments: [cutoff])
        try db.execute(sql: "DELETE FROM growth WHERE last < ?", arguments: [cutoff])
        // These two tables are created on first use.
        if try db.tableExists("measurement") {
            try db.execute(sql: "DELETE FROM measurement WHERE time < ?", arguments: [now - Self.maxMeasurementAge])
        }
        if try db.tableExists("pod") {
            try db.execute(
                sql: "DELETE FROM pod WHERE since < ? AND node NOT IN (SELECT node FROM sample)",
                arguments: [cutoff]
            )
        }
    }

    private func deleteExcessEvents() throws {
        try db.execute(
            sql: "DELETE FROM event WHERE number <= (SELECT max(number) FROM event) - ?",
            arguments: [Self.maxEvents]
        )
    }

    /// Of the older snapshots, keeps the critical ones and the last one of each day.
    private func thinSnapshots(olderThan age: Int64) throws {
        try db.execute(
            sql: """
                DELETE FROM snapshot WHERE time < :cutoff AND NOT is_critical
                AND time NOT IN (SELECT max(time) FROM snapshot GROUP BY time / :day)
                """,
            arguments: ["cutoff": now - age, "day": Milliseconds.day]
        )
    }

    /// Deletes the oldest snapshots until the others fit into their share of the file.
    private func deleteExcessSnapshots() throws {
        var totalBytes = 0
        for row in try Row.fetchAll(db, sql: "SELECT time, size FROM snapshot ORDER BY time DESC") {
            totalBytes += row["size"] as Int
            if totalBytes > Self.maxSnapshotBytes {
                try db.execute(sql: "DELETE FROM snapshot WHERE time <= ?", arguments: [row["time"] as Int64])
                return
            }
        }
    }
}
