import Foundation
import GRDB

/// Writes the data of one scan, within a transaction of the caller.
struct HistoryWriter {
    private let db: Database
    private let entry: History.Entry
    private let scanTime: Int64

    init(db: Database, entry: History.Entry) {
        self.db = db
        self.entry = entry
        scanTime = entry.time.milliseconds
    }

    func write() throws {
        try extendWatchedPeriod()
        for (id, address) in entry.members { try writeMember(id: id, address: address) }
        for episode in entry.episodes { try write(episode) }
        for event in entry.events { try write(event) }
        for metrics in entry.metrics { try write(metrics) }
        for measurement in entry.measurements { try writeMeasurement(measurement) }
        for snapshot in entry.snapshots { try write(snapshot) }
    }

    private func extendWatchedPeriod() throws {
        let sql = "INSERT INTO watching VALUES (?, ?) ON CONFLICT DO UPDATE SET until = excluded.until"
        try db.cachedStatement(sql: sql).execute(arguments: [entry.watchingSince.milliseconds, scanTime])
    }

    private func writeMember(id: String, address: String) throws {
        // Updating a member's last-seen time once an hour is enough.
        try db.execute(
            sql: """
                INSERT INTO member VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET node = excluded.node, last = excluded.last
                WHERE node <> excluded.node OR last < excluded.last - ?
                """,
            arguments: [id, address, scanTime, Milliseconds.hour]
        )
    }

    private func write(_ episode: Episode) throws {
        try db.execute(
            sql: "INSERT OR REPLACE INTO episode VALUES (?, ?, ?, ?, ?, ?)",
            arguments: [
                episode.finding, episode.opened.milliseconds, episode.closed?.milliseconds, episode.rule,
                episode.cause, try Self.json(episode),
            ]
        )
    }

    private func write(_ event: Event) throws {
        if event.isRepetition == true { try deletePreviousRepetition(of: event) }
        try db.execute(
            sql: "INSERT INTO event (time, json) VALUES (?, ?)",
            arguments: [event.time.milliseconds, try Self.json(event)]
        )
    }

    /// Deletes the last event about the same value, if that was a repetition too.
    private func deletePreviousRepetition(of event: Event) throws {
        try db.execute(
            sql: """
                DELETE FROM event WHERE json ->> 'isRepetition' AND number = (
                    SELECT max(number) FROM event
                    WHERE time > :since AND json_valid(json) AND json ->> 'subject' IS :subject
                        AND json ->> 'name' IS :name AND json -> 'nodes' = json(:nodes))
                """,
            arguments: [
                "since": event.time.milliseconds - Milliseconds.hour, "subject": event.subject, "name": event.name,
                "nodes": try Self.json(event.nodes),
            ]
        )
    }

    private func write(_ metrics: NodeMetrics) throws {
        try db.cachedStatement(sql: "INSERT OR REPLACE INTO sample VALUES (?, ?, ?, ?, ?, ?, ?)").execute(
            arguments: [
                scanTime, metrics.node, metrics.memory, metrics.operations, metrics.clients, metrics.lag,
                metrics.latency,
            ]
        )
        if !metrics.counters.isEmpty { try writeCounters(metrics.counters, of: metrics.node) }
        if let pod = metrics.pod { try PodHistory.record(pod, of: metrics.node, at: scanTime, in: db) }
    }

    /// Stores the counters that have changed since the last scan, and records their growth.
    private func writeCounters(_ counters: [String: Int], of node: String) throws {
        let stored = try storedCounters(of: node)
        for (name, value) in counters where stored[name] != value {
            try db.execute(sql: "INSERT OR REPLACE INTO counter VALUES (?, ?, ?)", arguments: [node, name, value])
            // Neither the first reading of a counter nor a reset to zero is growth.
            guard let previous = stored[name], value > 0 else { continue }
            let wasReset = value < previous
            let growth = wasReset ? value : value - previous
            try addGrowth(growth, toCounter: name, of: node)
        }
    }

    private func storedCounters(of node: String) throws -> [String: Int] {
        var counters: [String: Int] = [:]
        for row in try Row.fetchAll(db, sql: "SELECT name, value FROM counter WHERE node = ?", arguments: [node]) {
            let name: String = row["name"]
            counters[name] = row["value"]
        }
        return counters
    }

    /// Adds to the counter's total for the current hour.
    private func addGrowth(_ amount: Int, toCounter name: String, of node: String) throws {
        let hour = scanTime / Milliseconds.hour
        try db.execute(
            sql: """
                INSERT INTO growth VALUES (?, ?, ?, ?, ?)
                ON CONFLICT DO UPDATE SET amount = amount + excluded.amount, last = excluded.last
                """,
            arguments: [hour, name, node, amount, scanTime]
        )
    }

    /// Records that a measurement is valid until this scan.
    ///
    /// The table is created on first use, because files from version 1.0 lack it.
    private func writeMeasurement(_ event: Event) throws {
        try db.execute(
            sql: """
                CREATE TABLE IF NOT EXISTS measurement (
                    time INTEGER NOT NULL, node TEXT NOT NULL, subject TEXT NOT NULL, until INTEGER NOT NULL,
                    json TEXT NOT NULL, PRIMARY KEY (time, node, subject)
                ) STRICT, WITHOUT ROWID;
                INSERT OR REPLACE INTO measurement VALUES (?, ?, ?, ?, ?)
                """,
            arguments: [
                event.time.milliseconds, event.nodes.first ?? "", event.subject ?? "", scanTime, try Self.json(event),
            ]
        )
    }

    private func write(_ snapshot: History.Snapshot) throws {
        try db.execute(
            sql: "INSERT OR REPLACE INTO snapshot VALUES (?, ?, ?, ?)",
            arguments: [snapshot.time.milliseconds, snapshot.isCritical, snapshot.data.count, snapshot.data]
        )
    }

    private static func json(_ value: some Encodable) throws -> String {
        let encoder = JSONEncoder()
        encoder.dateEncodingStrategy = .millisecondsSince1970
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }
}
