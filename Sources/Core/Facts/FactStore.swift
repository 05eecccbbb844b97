package import Foundation
package import GRDB
import GRDBSQLite

/// The facts of one examination, in one SQLite database.
///
/// A store lives in memory, and `save` writes it to a file, which is a snapshot. Collectors fill the store through
/// `add`, and rules query it through `read`.
///
/// The schema is generated from the structs in `Tables`, whose comments give the units; NULL means unknown. A snapshot
/// that can't be read or written throws ``SnapshotError``, a failed query GRDB's `DatabaseError`.
package struct FactStore: Sendable {
    /// SQLite's application id of our snapshots: "rcdr".
    static let applicationID: Int32 = 0x7263_6472
    /// Snapshot schema version; snapshots of any other version are rejected.
    static let formatVersion = 2
    private static let schema = FactCatalogue.tables.map(\.createStatement).joined(separator: ";\n")

    /// The SQLite version on this host.
    package static var sqliteVersion: String { String(cString: sqlite3_libversion()) }

    package private(set) var database: DatabaseQueue

    /// SQLite's URI of this store, for another connection within this process.
    package var address: String { database.path }

    /// An empty store in memory.
    package init() throws {
        database = try Self.openInMemory()
        // Use one transaction: creating over a hundred tables separately takes longer than filling them.
        try database.write { db in
            try db.execute(sql: "PRAGMA application_id = \(Self.applicationID)")
            try db.execute(sql: "PRAGMA user_version = \(Self.formatVersion)")
            guard sqlite3_exec(db.sqliteConnection, Self.schema, nil, nil, nil) == SQLITE_OK else {
                throw DatabaseError(resultCode: db.lastErrorCode, message: db.lastErrorMessage)
            }
        }
    }

    private static func openInMemory() throws -> DatabaseQueue {
        var configuration = Configuration()
        configuration.label = "facts"
        configuration.prepareDatabase { db in
            // Remove GRDB's authorizer, which checks every column of every statement for observers. We have none.
            sqlite3_set_authorizer(db.sqliteConnection, nil, nil)
            SQLFunctions.register(on: db.sqliteConnection)
            if SharedMemory.isAvailable { SharedMemory.raiseSizeLimit(of: db.sqliteConnection) }
        }
        // A unique name, so that rules can open read-only connections.
        let name = "facts-" + String(UInt64.random(in: .min ... .max), radix: 16)
        guard SharedMemory.isAvailable else { return try DatabaseQueue(named: name, configuration: configuration) }
        return try DatabaseQueue(path: SharedMemory.address(name), configuration: configuration)
    }

    /// Runs rcdoctor's own queries, which must not write; untrusted SQL needs `database.read`, which enforces that.
    package func read<Value>(_ work: (Database) throws -> Value) throws -> Value {
        // GRDB's `read` sets PRAGMA query_only, after which SQLite prepares every cached statement again.
        try database.unsafeRead(work)
    }

    /// Adds rows of one table.
    package func add<Row: Fact>(_ rows: [Row]) throws {
        try add { writer in try writer.add(rows) }
    }

    /// Adds rows of several tables in one transaction.
    package func add(_ work: (borrowing FactWriter) throws -> Void) throws {
        try database.write { db in try work(FactWriter(db: db)) }
    }

    /// Interleaves reads and inserts in one transaction.
    package func derive<Value>(_ work: (Database, borrowing FactWriter) throws -> Value) throws -> Value {
        try database.write { db in try work(db, FactWriter(db: db)) }
    }

    /// Copies selected rows of the collected tables from another store, and replaces some of their texts.
    ///
    /// - Parameters:
    ///   - replacements: new texts, by the text that each replaces.
    ///   - passwords: maps the other store's password numbers to ours; unmapped ones become unknown. Nil if all stay as
    ///     they are.
    ///   - place: where the other store was filled. It becomes the prefix of resolved paths, so that equal paths on two
    ///     hosts do not count as one file.
    ///   - isWanted: called with the table name and the row's node or host.
    package func add(
        from other: FactStore,
        replacing replacements: [String: String],
        passwords: [Int: Int]?,
        madeOn place: String,
        where isWanted: (_ table: String, _ node: String?, _ host: String?) -> Bool
    ) throws {
        try other.read { source in
            try database.write { target in
                for table in FactCatalogue.collected {
                    let merger = TableMerger(table, replacements: replacements, passwords: passwords, place: place)
                    try merger.addRows(from: source, to: target) { node, host in isWanted(table.name, node, host) }
                }
            }
        }
    }

    /// Deletes all rows, unless there is another copy of this store, whose holder may still read them.
    ///
    /// - Returns: whether the store is empty now.
    package mutating func clearIfUnshared() throws -> Bool {
        guard isKnownUniquelyReferenced(&database) else { return false }
        try database.write(Self.clear)
        return true
    }

    static func clear(_ db: Database) throws {
        let emptyTables = try FactCatalogue.emptyTables(in: db)
        for table in FactCatalogue.tables where !emptyTables.contains(table.name) {
            try RawStatement("DELETE FROM \(table.name)", database: db).run()
        }
    }
}

// MARK: - Snapshots

extension FactStore {
    /// Reads a snapshot into a new store in memory.
    ///
    /// A snapshot may come from anywhere, so nothing in it is trusted: only the known columns of plain tables are
    /// copied, row by row, into a schema of our own, which checks their types. Missing data stays unknown, and non-null
    /// columns are required; derived tables and old findings are left out, since they are computed again.
    package init(snapshot file: URL) throws {
        let snapshot = try SnapshotFile(file)
        try self.init()
        try snapshot.read { source in try copyCollectedFacts(from: source) }
    }

    private func copyCollectedFacts(from source: Database) throws {
        let savedTables = try SnapshotFile.tables(source)
        try database.write { target in
            let copier = TableCopier(source: source, target: target)
            for table in FactCatalogue.collected where savedTables.contains(table.name) {
                try copier.copy(table)
            }
            try Self.fillAddedColumns(in: target)
        }
    }

    /// Derives the columns that an older version did not record from those that it did record.
    package static func fillAddedColumns(in db: Database) throws {
        // In older snapshots, only the kind of the scan shows that its nodes were predicted from files.
        try db.execute(
            sql: "UPDATE node SET origin = 'predicted' WHERE origin IS NULL AND 'files' IN (SELECT kind FROM run)"
        )
        // Older snapshots have only messages. These patterns match the wording of those versions, and never change.
        try db.execute(
            sql: """
                UPDATE runs_from SET missing = 1 WHERE missing IS NULL AND reason LIKE '%No such file%';
                UPDATE node SET obstacle = CASE
                    WHEN state = 'tls' AND detail LIKE '%requires a client certificate%' THEN 'no_client_certificate'
                    WHEN state = 'unsupported' AND detail LIKE '%twemproxy%' THEN 'sharding_proxy'
                    WHEN state = 'unsupported' AND detail LIKE '%PROXY protocol%' THEN 'proxy_header' END
                WHERE obstacle IS NULL AND detail IS NOT NULL;
                UPDATE probe SET obstacle = CASE
                    WHEN detail LIKE '% port 0, %' THEN 'tls_only'
                    WHEN detail LIKE '% no tls-port' THEN 'no_tls_port'
                    WHEN detail LIKE '% no network in common' THEN 'no_network'
                    WHEN detail LIKE '% a published port %' THEN 'published_port'
                    WHEN detail LIKE '% only on a loopback address' THEN 'loopback'
                    WHEN detail LIKE '% listens on port %' THEN 'wrong_port' END
                WHERE obstacle IS NULL AND kind = 'replication-start'
                """
        )
    }

    /// The original scan's findings, and the IDs of its rules; both are empty if the snapshot has no results.
    package static func results(inSnapshot file: URL) throws -> (findings: [FindingFact], rules: Set<String>) {
        try SnapshotFile(file).read { db in
            guard try SnapshotFile.tables(db).isSuperset(of: ["finding", "rule_result"]) else { return ([], []) }
            let findings = try Row.fetchAll(db, sql: "SELECT * FROM finding WHERE typeof(id) = 'text'").map { row in
                FindingFact(
                    id: row["id"],
                    rule: row.untrustedText("rule") ?? "",
                    severity: row.untrustedText("severity") ?? "",
                    message: row.untrustedText("message") ?? "",
                    nodes: row.untrustedText("nodes") ?? ""
                )
            }
            let rules = try String.fetchSet(db, sql: "SELECT rule FROM rule_result WHERE typeof(rule) = 'text'")
            return (findings, rules)
        }
    }

    /// The fixes that the original scan offered; empty if the snapshot lacks them, or any required column.
    package static func fixes(inSnapshot file: URL) throws -> [FixFact] {
        let requiredColumns = ["finding", "available", "risk", "advice", "step", "target", "command", "undo"]
        let sql = """
            SELECT * FROM fix_step
            WHERE typeof(finding) = 'text' AND typeof(risk) = 'text' AND typeof(available) = 'integer'
            ORDER BY finding, step LIMIT \(TableCopier.rowLimit)
            """
        return try SnapshotFile(file).read { db in
            guard try SnapshotFile.tables(db).contains("fix_step") else { return [] }
            let savedColumns = Set(try db.columns(in: "fix_step").map(\.name))
            guard savedColumns.isSuperset(of: requiredColumns) else { return [] }
            return try Row.fetchAll(db, sql: sql).map { row in
                FixFact(
                    finding: row["finding"],
                    available: row["available"] == 1,
                    risk: row["risk"],
                    advice: row.untrustedText("advice"),
                    step: Int.fromDatabaseValue(row["step"]),
                    target: row.untrustedText("target"),
                    command: row.untrustedText("command"),
                    undo: row.untrustedText("undo"),
                    adviceSteps: row.untrustedText("advice_steps")
                )
            }
        }
    }

    /// Writes the whole store into one SQLite file, readable by its owner alone.
    ///
    /// An existing file is replaced. Other users must not be able to write to the directory.
    package func save(to file: URL) throws {
        try SnapshotWriter(file: file).write(database)
    }

    /// A snapshot at a third of the size: derived and empty tables are omitted.
    ///
    /// - Parameter directory: scratch directory; nothing is left in it.
    package func compactSnapshot(in directory: URL) throws -> Data {
        let file = directory.appending(path: "snapshot-\(UInt64.random(in: .min ... .max)).tmp")
        defer { try? FileManager.default.removeItem(at: file) }
        let writer = SnapshotWriter(file: file)
        try writer.write(database)
        try writer.compact()
        return try Data(contentsOf: file)
    }
}

// MARK: - Common queries

extension FactStore {
    /// The outcome of each collector on each node, without collectors and statuses that this version does not know.
    package func collection() throws -> [CollectionFact] {
        try read { db in
            // There are about twenty rows per node, so for speed the columns are read by position, and the collectors
            // are looked up in a dictionary.
            let collectors = Dictionary(uniqueKeysWithValues: CollectorName.allCases.map { ($0.rawValue, $0) })
            let rows = try Row.fetchCursor(db, sql: "SELECT node, collector, status, ms, detail FROM collection")
            var facts: [CollectionFact] = []
            while let row = try rows.next() {
                guard let collector = collectors[row[1]], let status = CollectionStatus(rawValue: row[2]) else {
                    continue
                }
                facts.append(
                    CollectionFact(
                        node: row[0],
                        collector: collector,
                        status: status,
                        milliseconds: row[3],
                        detail: row[4]
                    )
                )
            }
            return facts
        }
    }

    /// Whether a collector has succeeded on any node.
    package func hasCollected(_ collector: CollectorName) throws -> Bool {
        try read { db in
            try db.hasRows(in: "collection WHERE collector = ? AND status = 'ok'", arguments: [collector.rawValue])
        }
    }

    /// Whether captured traffic is among the facts.
    package func containsTraffic() throws -> Bool {
        try read { db in try db.hasRows(in: "capture_quality") }
    }

    /// The scan that the facts come from; nil in an empty store.
    package func run() throws -> RunFact? {
        try read { db in
            let sql = "SELECT started, kind, targets, tool_version, timeout_ms FROM run"
            guard let row = try Row.fetchOne(db, sql: sql) else { return nil }
            return RunFact(
                started: row["started"],
                kind: row["kind"],
                targets: row["targets"],
                toolVersion: row["tool_version"],
                timeoutMilliseconds: row["timeout_ms"]
            )
        }
    }

    /// The names by which operators know these nodes: those of pods and containers, and names that nodes announce.
    ///
    /// - Returns: sentences such as `10.0.0.1:6379 is the pod redis-0 on worker-1`, ordered by node.
    package func names(of nodes: Set<String>) throws -> [String] {
        let sql = """
            SELECT node, iif(platform = 'docker', 'the container ', 'the pod ') || pod || coalesce(' on ' || machine, '')
                AS name
            FROM pod
            UNION ALL
            SELECT node, value FROM config
            WHERE name = 'cluster-announce-human-nodename' AND value <> '' AND shadowed IS NULL
            ORDER BY 1
            """
        return try read { db in
            try Row.fetchAll(db, sql: sql).compactMap { row in
                guard let node: String = row["node"], nodes.contains(node) else { return nil }
                let name: String = row["name"]
                return "\(node) is \(name)"
            }
        }
    }

    /// Whether names of keys or clients are among the facts.
    package func containsUserData() throws -> Bool {
        var conditions: [String] = []
        for table in FactCatalogue.collected {
            // An ACL LOG entry for a refused command has the name of that command, which is not user data.
            let exception = table.name == ACLLogFact.table.name ? " AND reason <> 'command'" : ""
            for column in table.columns where column.sensitivity == .userData {
                conditions.append("EXISTS (SELECT 1 FROM \(table.name) WHERE \(column.name) IS NOT NULL\(exception))")
            }
        }
        let sql = "SELECT " + conditions.joined(separator: " OR ")
        return try read { db in try Bool.fetchOne(db, sql: sql) ?? false }
    }

    /// The user data that was omitted.
    package func leftOut() throws -> [LeftOutFact] {
        try read { db in
            let rows = try Row.fetchAll(db, sql: "SELECT what, count FROM left_out WHERE count > 0 ORDER BY what")
            return rows.map { row in LeftOutFact(what: row["what"], count: row["count"]) }
        }
    }
}

extension Database {
    /// - Parameter source: the name of a table, which a WHERE clause may follow.
    func hasRows(in source: String, arguments: StatementArguments = []) throws -> Bool {
        try Bool.fetchOne(self, sql: "SELECT EXISTS (SELECT 1 FROM \(source))", arguments: arguments) ?? false
    }
}
