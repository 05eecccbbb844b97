package import Foundation
import GRDB
import Platform
import RuleFormat

/// What happened to one cluster, in one SQLite file: problems with their beginning and end, changes, metrics,
/// snapshots.
///
/// Each scan is one transaction, so a killed process loses at most one. Old metrics are averaged, old snapshots
/// thinned, and the file size is capped.
///
/// Times are stored as Unix time in milliseconds. A file of another application or of a newer version throws
/// ``HistoryError``.
package struct History: Sendable {
    /// The data that one scan adds to the history.
    package struct Entry: Sendable {
        package var time: Date
        /// The start of the current unbroken series of scans; gaps between series were not watched.
        package var watchingSince: Date
        /// Addresses of the members by their IDs.
        package var members: [String: String] = [:]
        package var events: [Event] = []
        /// Episodes that began, changed or ended.
        package var episodes: [Episode] = []
        package var metrics: [NodeMetrics] = []
        /// The events of the kind `measured` whose load has lasted until this scan.
        package var measurements: [Event] = []
        package var snapshots: [Snapshot] = []

        package init(_ time: Date, watchingSince: Date) {
            self.time = time
            self.watchingSince = watchingSince
        }
    }

    /// All facts of one scan.
    package struct Snapshot: Sendable {
        package let time: Date
        /// Whether the snapshot is kept when the snapshots of its day are pruned.
        package let isCritical: Bool
        /// A compact snapshot, as a file holds it.
        package let data: Data

        package init(_ time: Date, isCritical: Bool = false, data: Data) {
            self.time = time
            self.isCritical = isCritical
            self.data = data
        }
    }

    /// The disk space for the capture files of one history.
    private static let maxCaptureBytes = 256 << 20

    package let file: URL
    private let database: DatabaseQueue
    /// Held for as long as the history is open for writing.
    private let lock: FileLock?

    /// Opens a history for reading or writing, creating it if needed.
    ///
    /// - Throws: `HistoryError` if the file has an unsupported format or, when writing, another watch holds its lock.
    package init(_ file: URL, readonly: Bool = false) throws {
        self.file = file
        lock = try readonly ? nil : FileLock.acquire(forHistory: file)
        database = try HistoryFormat.openDatabase(at: file.path, readonly: readonly)
    }

    // MARK: - Writing

    /// Writes the data of one scan in a single transaction.
    package func record(_ entry: Entry) throws {
        try database.write { db in try HistoryWriter(db: db, entry: entry).write() }
    }

    /// Downsamples old data, and deletes expired data; once an hour is enough.
    package func downsample(at now: Date = .now) throws {
        try database.write { db in try HistoryRetention(db: db, now: now.milliseconds).apply() }
        try database.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA incremental_vacuum(10000)")
            try db.execute(sql: "PRAGMA wal_checkpoint(TRUNCATE)")
        }
    }

    /// Returns a path next to the history for a new capture file; the oldest files are deleted to make room.
    package func prepareCaptureFile(at time: Date) -> URL {
        let directory = file.deletingLastPathComponent()
        let prefix = file.deletingPathExtension().lastPathComponent + "."
        let captureNames = StateDirectory.names(in: directory).filter { $0.hasPrefix(prefix) && $0.hasSuffix(".pcap") }

        // The names differ only in their timestamps.
        let newestFirst = captureNames.sorted(by: >)
        var totalBytes = 0
        for name in newestFirst {
            let path = directory.appending(path: name).path
            let attributes = try? FileManager.default.attributesOfItem(atPath: path)
            if let size = attributes?[.size] as? Int { totalBytes += size }
            if totalBytes > Self.maxCaptureBytes { unlink(path) }
        }

        let timestamp = time.formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
        return directory.appending(path: "\(prefix)\(timestamp).pcap")
    }

    // MARK: - Reading

    /// Events in a time range, oldest first; limited to the newest `maxCount`.
    package func events(_ range: Range<Date> = .distantPast..<(.distantFuture), maxCount: Int = .max) throws
        -> [Event]
    {
        let newestFirst: [Event] = try fetchJSON(
            "SELECT json FROM event WHERE time >= ? AND time < ? ORDER BY time DESC, number DESC LIMIT ?",
            arguments: [range.lowerBound.milliseconds, range.upperBound.milliseconds, maxCount]
        )
        return newestFirst.reversed()
    }

    /// Problems that were open at any time of a range, oldest first.
    package func episodes(_ range: Range<Date>) throws -> [Episode] {
        try fetchJSON(
            "SELECT json FROM episode WHERE opened < ?2 AND (closed IS NULL OR closed >= ?1) ORDER BY opened, finding",
            arguments: [range.lowerBound.milliseconds, range.upperBound.milliseconds]
        )
    }

    /// The beginnings and ends of outages since a time, in the order in which they were recorded.
    package func outageEvents(since start: Date) throws -> [Event] {
        try fetchJSON(
            "SELECT json FROM event WHERE time >= ? AND json_extract(json, '$.outage') IS NOT NULL ORDER BY number",
            arguments: [start.milliseconds]
        )
    }

    /// The errors and critical problems that were open at a time, oldest first and without consequences.
    package func seriousProblems(at time: Date) throws -> [Episode] {
        let episodes: [Episode] = try fetchJSON(
            """
            SELECT json FROM episode WHERE opened <= ?1 AND (closed IS NULL OR closed > ?1) AND cause IS NULL
            ORDER BY opened, finding
            """,
            arguments: [time.milliseconds]
        )
        return episodes.filter { $0.severity >= .error }
    }

    /// Problems that have not ended.
    package func openEpisodes() throws -> [Episode] {
        try fetchJSON("SELECT json FROM episode WHERE closed IS NULL ORDER BY opened, finding", arguments: [])
    }

    /// The measured causes of the load at a time, one for each node and subject; kept for two weeks.
    ///
    /// Falls back to the first measurement of the following minute, because a load begins before it is measured.
    package func measurements(at time: Date) throws -> [Event] {
        // The table is created with the first measurement.
        guard try database.read({ try $0.tableExists("measurement") }) else { return [] }
        let sql = """
            SELECT json FROM (
                -- An earlier measurement is preferred to a later measurement, and then the nearest is taken.
                SELECT json, node, subject,
                    row_number() OVER (PARTITION BY node, subject ORDER BY time > :time, abs(time - :time)) AS priority
                FROM measurement
                WHERE time < :time + :minute AND (
                    until >= :time
                    -- A measurement that was valid at the last scan stays valid until the next scan.
                    OR (until > :time - :minute AND until = (SELECT max(w.until) FROM watching AS w))
                )
            ) WHERE priority = 1 ORDER BY node, subject
            """
        return try fetchJSON(sql, arguments: ["time": time.milliseconds, "minute": Milliseconds.minute])
    }

    /// The periods that were watched.
    package func watchedPeriods() throws -> [ClosedRange<Date>] {
        try database.read { db in
            let rows = try Row.fetchAll(
                db,
                sql: "SELECT since, until FROM watching WHERE until >= since ORDER BY since"
            )
            return rows.map { row in Date(milliseconds: row["since"])...Date(milliseconds: row["until"]) }
        }
    }

    /// The growth of each counter on each node since a time, summed over whole hours; the latest growth comes first.
    package func growth(since: Date) throws -> [CounterGrowth] {
        let sql = """
            SELECT name, node, sum(amount) AS amount, max(last) AS last FROM growth WHERE last >= ?
            GROUP BY name, node ORDER BY max(last) DESC, name, node
            """
        return try database.read { db in
            let pods = try PodHistory(db)
            return try Row.fetchAll(db, sql: sql, arguments: [since.milliseconds]).map { row in
                CounterGrowth(
                    counter: row["name"],
                    node: row["node"],
                    pod: pods.pod(of: row["node"], at: row["last"]),
                    amount: row["amount"],
                    last: Date(milliseconds: row["last"])
                )
            }
        }
    }

    /// Time series per node: the range is divided into `points` intervals, and each interval is aggregated.
    package func metrics(in range: Range<Date>, points: Int = 300) throws -> [(time: Date, numbers: NodeMetrics)] {
        let start = range.lowerBound.milliseconds
        let end = range.upperBound.milliseconds
        let step = max(1, (end - start) / Int64(points))
        // The integer division rounds each time down to the start of its interval.
        let sql = """
            SELECT time / :step * :step AS time, node, avg(memory) AS memory, avg(operations) AS operations,
                avg(clients) AS clients, max(lag) AS lag, avg(latency) AS latency, max(time) AS last
            FROM sample WHERE time >= :start AND time < :end GROUP BY 1, 2 ORDER BY 1, 2
            """
        return try database.read { db in
            let pods = try PodHistory(db)
            let rows = try Row.fetchAll(db, sql: sql, arguments: ["start": start, "end": end, "step": step])
            return rows.map { row in
                let numbers = NodeMetrics(
                    node: row["node"],
                    pod: pods.pod(of: row["node"], at: row["last"]),
                    memory: row.truncatedNumber("memory"),
                    operations: row["operations"],
                    clients: row.truncatedNumber("clients"),
                    lag: row.truncatedNumber("lag"),
                    latency: row["latency"]
                )
                return (Date(milliseconds: row["time"]), numbers)
            }
        }
    }

    /// The last snapshot that was taken up to a time.
    package func snapshot(at time: Date) throws -> Snapshot? {
        try snapshot(sql: "SELECT * FROM snapshot WHERE time <= ? ORDER BY time DESC LIMIT 1", time: time)
    }

    /// The first snapshot that was taken after a time.
    package func snapshot(after time: Date) throws -> Snapshot? {
        try snapshot(sql: "SELECT * FROM snapshot WHERE time > ? ORDER BY time LIMIT 1", time: time)
    }

    private func snapshot(sql: String, time: Date) throws -> Snapshot? {
        try database.read { db in
            guard let row = try Row.fetchOne(db, sql: sql, arguments: [time.milliseconds]) else { return nil }
            return Snapshot(Date(milliseconds: row["time"]), isCritical: row["is_critical"], data: row["data"])
        }
    }

    /// The node IDs of all recorded members, each with the time when it was last seen.
    package func members() throws -> [String: Date] {
        try database.read { db in
            var lastSeen: [String: Date] = [:]
            for row in try Row.fetchAll(db, sql: "SELECT id, last FROM member") {
                let id: String = row["id"]
                lastSeen[id] = Date(milliseconds: row["last"])
            }
            return lastSeen
        }
    }

    /// The last known address of each member, keyed by node ID.
    func addresses() throws -> [String: String] {
        try database.read { db in
            var addresses: [String: String] = [:]
            for row in try Row.fetchAll(db, sql: "SELECT id, node FROM member WHERE id IS NOT NULL ORDER BY last") {
                let id: String = try row.decode(atIndex: 0)
                let node: String = try row.decode(atIndex: 1)
                addresses[id] = node
            }
            return addresses
        }
    }

    /// Addresses of the members, the latest first.
    package func nodes() throws -> [String] {
        try database.read { try String.fetchAll($0, sql: "SELECT node FROM member ORDER BY last DESC, node") }
    }

    /// Decodes the JSON in the first column of each row, and skips the rows that can't be decoded.
    private func fetchJSON<Value: Decodable>(_ sql: String, arguments: StatementArguments) throws -> [Value] {
        let decoder = JSONDecoder()
        decoder.dateDecodingStrategy = .millisecondsSince1970
        return try database.read { db in
            try String.fetchAll(db, sql: sql, arguments: arguments).compactMap { json in
                do {
                    return try decoder.decode(Value.self, from: Data(json.utf8))
                } catch {
                    Warnings.report("\(file.path) has entries that this version can't read; they are skipped.")
                    return nil
                }
            }
        }
    }
}

extension Row {
    /// Reads a REAL column as an integer; nil for NULL.
    fileprivate func truncatedNumber(_ column: String) -> Int? {
        guard let number: Double = self[column] else { return nil }
        return Int(number)
    }
}

/// Why a history can't be read or written.
package struct HistoryError: Error, CustomStringConvertible {
    package let description: String
    /// The file has no tables yet: a watch is creating it, or was killed during creation.
    var isUninitialized = false

    package init(_ description: String) {
        self.description = description
    }
}

extension FileLock {
    /// Only one watch writes a history at a time; throws if another one does.
    fileprivate static func acquire(forHistory file: URL) throws -> FileLock {
        let path = file.path + ".lock"
        let lock: FileLock?
        do {
            lock = try acquire(at: path)
        } catch {
            throw HistoryError("\(path) can't be created: \(error)")
        }
        guard let lock else { throw HistoryError("another watch of this cluster is already writing to \(file.path)") }
        return lock
    }
}
