package import Foundation
import GRDB
import Platform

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

    package let file: URL
    private let database: DatabaseQueue
    private let lock: FileLock?

    /// SQLite's application ID of our histories: "rcdh".
    private static let applicationID: Int32 = 0x7263_6468
    private static let format = 1
    /// Caps the file at 512 MB, with pages of 4 kB.
    private static let maxPages = 131_072
    /// The share available to snapshots.
    private static let snapshotBytes = 128 << 20
    /// The separate budget for capture files.
    private static let packetBytes = 256 << 20

    /// Opens a history for reading or writing, creating it if needed.
    ///
    /// - Throws: `HistoryError` if the file has an unsupported format or, when writing, another watch holds its lock.
    package init(_ file: URL, readonly: Bool = false) throws {
        self.file = file
        lock = try readonly ? nil : FileLock.acquire(forHistory: file)
        var configuration = Configuration()
        configuration.readonly = readonly
        configuration.busyMode = .timeout(2)
        configuration.prepareDatabase { db in
            try db.execute(sql: "PRAGMA trusted_schema = OFF")
            guard !readonly else { return }
            try db.execute(
                sql: """
                    PRAGMA auto_vacuum = INCREMENTAL; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;
                    PRAGMA journal_size_limit = 4194304; PRAGMA max_page_count = \(Self.maxPages)
                    """
            )
        }
        // This creates the file with mode 0600; SQLite gives its auxiliary files the same permissions.
        if !readonly { close(try SafeFile.open(file.path, flags: O_RDWR | O_CREAT)) }
        database = try DatabaseQueue(path: file.path, configuration: configuration)
        let known = try database.read { try Int32.fetchOne($0, sql: "PRAGMA application_id") }
        let version = try database.read { try Int.fetchOne($0, sql: "PRAGMA user_version") } ?? 0
        if known == 0, !readonly {
            try database.write(Self.create)
            return
        }
        guard known == Self.applicationID else {
            var error = HistoryError("\(file.path) was not written by rcdoctor watch")
            error.isUninitialized = known == 0
            throw error
        }
        guard version <= Self.format else {
            throw HistoryError("\(file.path) was written by a newer rcdoctor. Upgrade rcdoctor to read it.")
        }
    }

    private static func create(_ db: Database) throws {
        try db.execute(
            sql: """
                CREATE TABLE watching (since INTEGER PRIMARY KEY, until INTEGER NOT NULL) STRICT;
                CREATE TABLE member (id TEXT PRIMARY KEY, node TEXT NOT NULL, last INTEGER NOT NULL) STRICT, WITHOUT ROWID;
                CREATE TABLE episode (
                    finding TEXT NOT NULL, opened INTEGER NOT NULL, closed INTEGER, rule TEXT NOT NULL, cause TEXT,
                    json TEXT NOT NULL, PRIMARY KEY (finding, opened)
                ) STRICT, WITHOUT ROWID;
                CREATE INDEX open_episode ON episode (closed, opened);
                CREATE TABLE event (number INTEGER PRIMARY KEY, time INTEGER NOT NULL, json TEXT NOT NULL) STRICT;
                CREATE INDEX event_time ON event (time);
                CREATE TABLE sample (
                    time INTEGER NOT NULL, node TEXT NOT NULL, memory REAL, operations REAL, clients REAL, lag REAL,
                    latency REAL, PRIMARY KEY (time, node)
                ) STRICT, WITHOUT ROWID;
                CREATE TABLE counter (
                    node TEXT NOT NULL, name TEXT NOT NULL, value INTEGER NOT NULL, PRIMARY KEY (node, name)
                ) STRICT, WITHOUT ROWID;
                CREATE TABLE growth (
                    hour INTEGER NOT NULL, name TEXT NOT NULL, node TEXT NOT NULL, amount INTEGER NOT NULL,
                    last INTEGER NOT NULL, PRIMARY KEY (hour, name, node)
                ) STRICT, WITHOUT ROWID;
                CREATE TABLE snapshot (
                    time INTEGER PRIMARY KEY, is_critical INTEGER NOT NULL, size INTEGER NOT NULL, data BLOB NOT NULL
                ) STRICT;
                PRAGMA application_id = \(applicationID); PRAGMA user_version = \(format)
                """
        )
    }
}

// MARK: Writing

extension History {
    /// Writes the data of one scan in a single transaction.
    package func record(_ moment: Entry) throws {
        let now = moment.time.milliseconds
        try database.write { db in
            try db.cachedStatement(
                sql: "INSERT INTO watching VALUES (?, ?) ON CONFLICT DO UPDATE SET until = excluded.until"
            ).execute(
                arguments: [moment.watchingSince.milliseconds, now]
            )
            for (id, node) in moment.members {
                // Updating a member's last-seen time once an hour is enough.
                try db.execute(
                    sql: """
                        INSERT INTO member VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET node = ?2, last = ?3
                        WHERE node <> ?2 OR last < ?3 - 3600000
                        """,
                    arguments: [id, node, now]
                )
            }
            for episode in moment.episodes {
                try db.execute(
                    sql: "INSERT OR REPLACE INTO episode VALUES (?, ?, ?, ?, ?, ?)",
                    arguments: [
                        episode.finding, episode.opened.milliseconds, episode.closed?.milliseconds, episode.rule,
                        episode.cause, try Self.json(episode),
                    ]
                )
            }
            for event in moment.events {
                try db.execute(
                    sql: "INSERT INTO event (time, json) VALUES (?, ?)",
                    arguments: [event.time.milliseconds, try Self.json(event)]
                )
            }
            for sample in moment.metrics {
                try db.cachedStatement(sql: "INSERT OR REPLACE INTO sample VALUES (?, ?, ?, ?, ?, ?, ?)").execute(
                    arguments: [
                        now, sample.node, sample.memory, sample.operations, sample.clients, sample.lag, sample.latency,
                    ]
                )
                if !sample.counters.isEmpty { try recordCounters(of: sample, at: now, in: db) }
                if let pod = sample.pod { try PodHistory.record(pod, of: sample.node, at: now, in: db) }
            }
            try recordMeasurements(moment.measurements, at: now, in: db)
            for snapshot in moment.snapshots {
                try db.execute(
                    sql: "INSERT OR REPLACE INTO snapshot VALUES (?, ?, ?, ?)",
                    arguments: [
                        snapshot.time.milliseconds, snapshot.isCritical, snapshot.data.count, snapshot.data,
                    ]
                )
            }
        }
    }

    /// Records how long each measurement is valid, in a table that files from version 1.0 lack.
    private func recordMeasurements(_ events: [Event], at now: Int64, in db: Database) throws {
        for event in events {
            try db.execute(
                sql: """
                    CREATE TABLE IF NOT EXISTS measurement (
                        time INTEGER NOT NULL, node TEXT NOT NULL, subject TEXT NOT NULL, until INTEGER NOT NULL,
                        json TEXT NOT NULL, PRIMARY KEY (time, node, subject)
                    ) STRICT, WITHOUT ROWID;
                    INSERT OR REPLACE INTO measurement VALUES (?, ?, ?, ?, ?)
                    """,
                arguments: [
                    event.time.milliseconds, event.nodes.first ?? "", event.subject ?? "", now, try Self.json(event),
                ]
            )
        }
    }

    /// Records counter increases since the last scan; a decrease means a reset.
    private func recordCounters(of sample: NodeMetrics, at now: Int64, in db: Database) throws {
        let known = try Row.fetchAll(
            db,
            sql: "SELECT name, value FROM counter WHERE node = ?",
            arguments: [sample.node]
        )
        .reduce(into: [String: Int]()) { $0[$1["name"]] = $1["value"] }
        for (name, value) in sample.counters where known[name] != value {
            try db.execute(
                sql: "INSERT OR REPLACE INTO counter VALUES (?, ?, ?)",
                arguments: [sample.node, name, value]
            )
            guard let before = known[name], value > 0 else { continue }
            try db.execute(
                sql: """
                    INSERT INTO growth VALUES (?1, ?2, ?3, ?4, ?5)
                    ON CONFLICT DO UPDATE SET amount = amount + ?4, last = ?5
                    """,
                arguments: [now / 3_600_000, name, sample.node, value >= before ? value - before : value, now]
            )
        }
    }

    /// Downsamples old data; once an hour is enough.
    package func downsample(at now: Date = .now) throws {
        let now = now.milliseconds
        let minute = Int64(60_000)
        let day = Int64(86_400_000)
        try database.write { db in
            for (age, step) in [(day, 5 * minute), (14 * day, 60 * minute)] {
                let end = (now - age) / step * step
                // Only intervals with unaligned samples are averaged, so data that is already downsampled stays
                // unchanged.
                try db.execute(
                    sql: """
                        CREATE TEMP TABLE thinned AS
                        SELECT time / ?1 * ?1 AS time, node, avg(memory), avg(operations), avg(clients), max(lag), avg(latency)
                        FROM sample WHERE time < ?2 AND time / ?1 IN (
                            SELECT DISTINCT time / ?1 FROM sample WHERE time < ?2 AND time % ?1 <> 0
                        ) GROUP BY 1, 2
                        """,
                    arguments: [step, end]
                )
                try db.execute(sql: "DELETE FROM sample WHERE time < ? AND time % ? <> 0", arguments: [end, step])
                try db.execute(sql: "INSERT OR REPLACE INTO sample SELECT * FROM thinned; DROP TABLE thinned")
            }
            let old = now - 400 * day
            for table in ["sample WHERE time", "event WHERE time", "episode WHERE closed", "member WHERE last"] {
                try db.execute(sql: "DELETE FROM \(table) < ?", arguments: [old])
            }
            try db.execute(sql: "DELETE FROM growth WHERE last < ?", arguments: [old])
            if try db.tableExists("measurement") {
                try db.execute(sql: "DELETE FROM measurement WHERE time < ?", arguments: [now - 14 * day])
            }
            if try db.tableExists("pod") {
                try db.execute(
                    sql: "DELETE FROM pod WHERE since < ? AND node NOT IN (SELECT node FROM sample)",
                    arguments: [old]
                )
            }
            // A problem that flaps for a year must not fill the disk.
            try db.execute(
                sql: "DELETE FROM event WHERE number <= (SELECT max(number) FROM event) - 200000"
            )
            try thinSnapshots(db, before: now - 2 * day, day: day)
        }
        try database.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA incremental_vacuum(10000)")
            try db.execute(sql: "PRAGMA wal_checkpoint(TRUNCATE)")
        }
    }

    /// Keeps the last snapshot of each older day, and critical ones; the oldest are evicted to make room.
    private func thinSnapshots(_ db: Database, before: Int64, day: Int64) throws {
        try db.execute(
            sql: """
                DELETE FROM snapshot WHERE time < ?1 AND NOT is_critical
                AND time NOT IN (SELECT max(time) FROM snapshot GROUP BY time / ?2)
                """,
            arguments: [before, day]
        )
        var bytes = 0
        for row in try Row.fetchAll(db, sql: "SELECT time, size FROM snapshot ORDER BY time DESC") {
            bytes += row["size"] as Int
            guard bytes > Self.snapshotBytes else { continue }
            try db.execute(sql: "DELETE FROM snapshot WHERE time <= ?", arguments: [row["time"] as Int64])
            break
        }
    }

    /// A path next to the history for a new capture file; the oldest are evicted to make room.
    package func prepareCaptureFile(at time: Date) -> URL {
        let directory = file.deletingLastPathComponent()
        let stem = file.deletingPathExtension().lastPathComponent + "."
        let names = StateDirectory.names(in: directory)
        var bytes = 0
        for name in names.filter({ $0.hasPrefix(stem) && $0.hasSuffix(".pcap") }).sorted(by: >) {
            let path = directory.appending(path: name).path
            bytes += (try? FileManager.default.attributesOfItem(atPath: path))?[.size] as? Int ?? 0
            if bytes > Self.packetBytes { unlink(path) }
        }
        let stamp = time.formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
        return directory.appending(path: "\(stem)\(stamp).pcap")
    }

    private static func json<Value: Encodable>(_ value: Value) throws -> String {
        let encoder = JSONEncoder()
        encoder.dateEncodingStrategy = .millisecondsSince1970
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }
}

// MARK: Reading

extension History {
    /// Events in a time range, oldest first; limited to the newest `maxCount`.
    package func events(_ range: Range<Date> = .distantPast..<(.distantFuture), maxCount: Int = 100_000) throws
        -> [Event]
    {
        let sql = "SELECT json FROM event WHERE time >= ? AND time < ? ORDER BY time DESC, number DESC LIMIT ?"
        return try values(sql, arguments: [range.lowerBound.milliseconds, range.upperBound.milliseconds, maxCount])
            .reversed()
    }

    /// Problems that were open at any time of a range, oldest first.
    package func episodes(_ range: Range<Date>) throws -> [Episode] {
        try values(
            "SELECT json FROM episode WHERE opened < ?2 AND (closed IS NULL OR closed >= ?1) ORDER BY opened, finding",
            arguments: [range.lowerBound.milliseconds, range.upperBound.milliseconds]
        )
    }

    /// The measured causes of the load at a time, one for each node and subject; kept for two weeks.
    ///
    /// Falls back to the first measurement of the following minute, because a load begins before it is measured.
    package func measurements(at time: Date) throws -> [Event] {
        guard try database.read({ try $0.tableExists("measurement") }) else { return [] }
        // A measurement that was valid at the last scan stays valid until the next scan, which may be imminent.
        let sql = """
            SELECT json FROM (
                SELECT json, node, subject,
                    row_number() OVER (PARTITION BY node, subject ORDER BY time > ?1, abs(time - ?1)) AS place
                FROM measurement WHERE time < ?1 + 60000
                    AND (until >= ?1 OR until > ?1 - 60000 AND until = (SELECT max(w.until) FROM watching AS w))
            ) WHERE place = 1 ORDER BY node, subject
            """
        return try values(sql, arguments: [time.milliseconds])
    }

    /// Problems that have not ended.
    package func openEpisodes() throws -> [Episode] {
        try values("SELECT json FROM episode WHERE closed IS NULL ORDER BY opened, finding", arguments: [])
    }

    /// The periods that were watched.
    package func watchedPeriods() throws -> [ClosedRange<Date>] {
        try database.read { db in
            try Row.fetchAll(db, sql: "SELECT since, until FROM watching WHERE until >= since ORDER BY since").map {
                Date(milliseconds: $0["since"])...Date(milliseconds: $0["until"])
            }
        }
    }

    /// Counters that have grown since a time, the latest first.
    package func growth(since: Date) throws -> [CounterGrowth] {
        try database.read { db in
            let sql = """
                SELECT name, node, sum(amount) AS amount, max(last) AS last FROM growth WHERE last >= ?
                GROUP BY name, node ORDER BY max(last) DESC, name, node
                """
            let pods = try PodHistory(db)
            return try Row.fetchAll(db, sql: sql, arguments: [since.milliseconds]).map {
                CounterGrowth(
                    counter: $0["name"],
                    node: $0["node"],
                    pod: pods.pod(of: $0["node"], at: $0["last"]),
                    amount: $0["amount"],
                    last: Date(milliseconds: $0["last"])
                )
            }
        }
    }

    /// Time series per node, with at most `points` points each.
    package func metrics(in range: Range<Date>, points: Int = 300) throws -> [(time: Date, numbers: NodeMetrics)] {
        let start = range.lowerBound.milliseconds
        let end = range.upperBound.milliseconds
        let step = max(1, (end - start) / Int64(points))
        return try database.read { db in
            let sql = """
                SELECT time / ?3 * ?3 AS time, node, avg(memory) AS memory, avg(operations) AS operations,
                    avg(clients) AS clients, max(lag) AS lag, avg(latency) AS latency, max(time) AS last
                FROM sample WHERE time >= ?1 AND time < ?2 GROUP BY 1, 2 ORDER BY 1, 2
                """
            let pods = try PodHistory(db)
            return try Row.fetchAll(db, sql: sql, arguments: [start, end, step]).map { row in
                let numbers = NodeMetrics(
                    node: row["node"],
                    pod: pods.pod(of: row["node"], at: row["last"]),
                    memory: (row["memory"] as Double?).map { Int($0) },
                    operations: row["operations"],
                    clients: (row["clients"] as Double?).map { Int($0) },
                    lag: (row["lag"] as Double?).map { Int($0) },
                    latency: row["latency"]
                )
                return (Date(milliseconds: row["time"]), numbers)
            }
        }
    }

    /// The last snapshot that was taken up to a time.
    package func snapshot(at time: Date) throws -> Snapshot? {
        try database.read { db in
            let sql = "SELECT time, is_critical, data FROM snapshot WHERE time <= ? ORDER BY time DESC LIMIT 1"
            return try Row.fetchOne(db, sql: sql, arguments: [time.milliseconds]).map {
                Snapshot(Date(milliseconds: $0["time"]), isCritical: $0["is_critical"], data: $0["data"])
            }
        }
    }

    /// The node IDs of all recorded members, each with the time when it was last seen.
    package func members() throws -> [String: Date] {
        try database.read { db in
            try Row.fetchAll(db, sql: "SELECT id, last FROM member").reduce(into: [:]) {
                $0[$1["id"]] = Date(milliseconds: $1["last"])
            }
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

    private func values<Value: Decodable>(_ sql: String, arguments: StatementArguments) throws -> [Value] {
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

extension Date {
    fileprivate init(milliseconds: Int64) { self.init(timeIntervalSince1970: Double(milliseconds) / 1000) }

    fileprivate var milliseconds: Int64 { Int64(max(-1e14, min(1e14, timeIntervalSince1970 * 1000)).rounded()) }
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
        do {
            if let lock = try acquire(at: path) { return lock }
        } catch {
            throw HistoryError("\(path) can't be created: \(error)")
        }
        throw HistoryError("another watch of this cluster is already writing to \(file.path)")
    }
}
