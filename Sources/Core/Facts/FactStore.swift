package import Foundation
package import GRDB
import GRDBSQLite

/// The facts of one examination, in one SQLite database.
///
/// One file is one snapshot.
///
/// A store lives in memory; `save` writes it out. Rules read it through `read`, collectors fill it through `add`.
///
/// The schema is generated from the structs in `Tables`, whose comments give the units; NULL means unknown. A snapshot
/// that can't be read or written throws ``SnapshotError``, a failed query GRDB's `DatabaseError`.
package struct FactStore: Sendable {
    package private(set) var database: DatabaseQueue

    /// An empty store in memory.
    package init() throws {
        var configuration = Configuration()
        configuration.label = "facts"
        configuration.prepareDatabase { db in
            // GRDB checks every column of every statement for its observers, and we have none.
            sqlite3_set_authorizer(db.sqliteConnection, nil, nil)
            SQLFunctions.register(on: db.sqliteConnection)
            if SharedMemory.isAvailable { SharedMemory.raiseSizeLimit(of: db.sqliteConnection) }
        }
        // A unique name, so that rules can open read-only connections.
        let name = "facts-" + String(UInt64.random(in: .min ... .max), radix: 16)
        database =
            if SharedMemory.isAvailable {
                try DatabaseQueue(path: SharedMemory.address(name), configuration: configuration)
            } else {
                try DatabaseQueue(named: name, configuration: configuration)
            }
        // Use one transaction: creating over a hundred tables separately takes longer than filling them.
        try database.write { db in
            try db.execute(sql: "PRAGMA application_id = \(Self.applicationID)")
            try db.execute(sql: "PRAGMA user_version = \(Self.formatVersion)")
            guard sqlite3_exec(db.sqliteConnection, Self.schema, nil, nil, nil) == SQLITE_OK else {
                throw DatabaseError(resultCode: db.lastErrorCode, message: db.lastErrorMessage)
            }
        }
    }

    private static let schema = FactCatalogue.tables.map(\.createStatement).joined(separator: ";\n")

    /// The SQLite version on this host.
    package static var sqliteVersion: String { String(cString: sqlite3_libversion()) }

    /// SQLite's URI of this store, for another connection within this process.
    package var address: String { database.path }

    /// Adds rows of one table.
    package func add<Row: Fact>(_ rows: [Row]) throws {
        try add { try $0.add(rows) }
    }

    /// Interleaves reads and inserts in one transaction.
    package func derive<Value>(_ work: (Database, borrowing FactWriter) throws -> Value) throws -> Value {
        try database.write { db in try work(db, FactWriter(db: db)) }
    }

    /// Adds rows of several tables in one transaction.
    package func add(_ work: (borrowing FactWriter) throws -> Void) throws {
        try database.write { db in try work(FactWriter(db: db)) }
    }

    /// Runs queries that are known not to write; SQL from elsewhere needs `database.read`.
    package func read<Value>(_ work: (Database) throws -> Value) throws -> Value {
        // GRDB's `read` sets PRAGMA query_only, after which SQLite prepares every cached statement again.
        try database.unsafeRead(work)
    }

    /// Deletes all rows, unless there is another copy of this store, whose holder may still read them.
    ///
    /// - Returns: whether the store is empty now.
    package mutating func clearIfUnshared() throws -> Bool {
        guard isKnownUniquelyReferenced(&database) else { return false }
        try database.write { db in
            let empty = try FactCatalogue.emptyTables(in: db)
            for table in FactCatalogue.tables where !empty.contains(table.name) {
                try RawStatement("DELETE FROM \(table.name)", database: db).run()
            }
        }
        return true
    }
}

extension FactStore {
    /// SQLite's application id of our snapshots: "rcdr".
    static let applicationID: Int32 = 0x7263_6472
    /// Snapshot schema version; snapshots of any other version are rejected.
    static let formatVersion = 2
    /// Row limit per snapshot table: far more than any real cluster needs, yet small enough to fit in memory.
    private static let rowLimit = 5_000_000

    /// Reads a snapshot into a new store in memory.
    ///
    /// A snapshot may come from anywhere, so nothing in it is trusted: only the known columns of plain tables are
    /// copied, row by row, into a schema of our own, which checks their types. Missing data stays unknown, and non-null
    /// columns are required; derived tables and old findings are left out, since they are computed again.
    package init(snapshot file: URL) throws {
        let source = try SnapshotFile(file)
        try self.init()
        try source.read { try copy(from: $0) }
    }

    /// The original scan's results: its finding ids and the rules it had.
    package static func results(inSnapshot file: URL) throws -> (findings: Set<String>, rules: Set<String>) {
        try SnapshotFile(file).read { db in
            let tables = try SnapshotFile.tables(db)
            guard tables.isSuperset(of: ["finding", "rule_result"]) else { return ([], []) }
            return (
                try String.fetchSet(db, sql: "SELECT id FROM finding WHERE typeof(id) = 'text'"),
                try String.fetchSet(db, sql: "SELECT rule FROM rule_result WHERE typeof(rule) = 'text'")
            )
        }
    }

    /// The fixes that the original scan offered.
    package static func fixes(inSnapshot file: URL) throws -> [FixFact] {
        try SnapshotFile(file).read { db in
            guard try SnapshotFile.tables(db).contains("fix_step") else { return [] }
            let columns = ["finding", "available", "risk", "advice", "step", "target", "command", "undo"]
            guard Set(try db.columns(in: "fix_step").map(\.name)).isSuperset(of: columns) else { return [] }
            let sql = """
                SELECT * FROM fix_step
                WHERE typeof(finding) = 'text' AND typeof(risk) = 'text' AND typeof(available) = 'integer'
                ORDER BY finding, step LIMIT 100000
                """
            return try Row.fetchAll(db, sql: sql).map { row in
                let texts = ["advice", "target", "command", "undo"].map { String.fromDatabaseValue(row[$0]) }
                return FixFact(
                    finding: row["finding"],
                    available: row["available"] == 1,
                    risk: row["risk"],
                    advice: texts[0],
                    step: Int.fromDatabaseValue(row["step"]),
                    target: texts[1],
                    command: texts[2],
                    undo: texts[3],
                    adviceSteps: String.fromDatabaseValue(row["advice_steps"] ?? .null)
                )
            }
        }
    }

    private func copy(from source: Database) throws {
        let tables = try SnapshotFile.tables(source)
        try database.write { target in
            for table in FactCatalogue.collected where tables.contains(table.name) {
                try Self.copy(table, from: source, to: target)
            }
            // Older snapshots record this only for the scan as a whole.
            try target.execute(
                sql: "UPDATE node SET origin = 'predicted' WHERE origin IS NULL AND 'files' IN (SELECT kind FROM run)"
            )
        }
    }

    /// Copies the columns of a table that both databases have.
    ///
    /// - Parameter condition: an SQL expression that selects the rows.
    /// - Throws: ``SnapshotError`` if the row limit is exceeded or a required value is missing; otherwise
    ///   `DatabaseError`.
    package static func copy(
        _ table: FactTable,
        from source: Database,
        to target: Database,
        where condition: String = "1"
    ) throws {
        let present = Set(try source.columns(in: table.name).map(\.name))
        let columns = table.columns.map(\.name).filter(present.contains)
        guard !columns.isEmpty else { return }
        let requiredColumns = table.columns.filter { !$0.canBeUnknown }.map(\.name)
        let absent = requiredColumns.first { !present.contains($0) }
        let requiredIndices = requiredColumns.compactMap(columns.firstIndex)
        let list = columns.joined(separator: ", ")
        let marks = Array(repeating: "?", count: columns.count).joined(separator: ", ")
        let insertion = try RawStatement("INSERT INTO \(table.name) (\(list)) VALUES (\(marks))", database: target)
        let rows = try RawStatement("SELECT \(list) FROM \(table.name) WHERE \(condition)", database: source)
        var count = 0
        while try rows.step() {
            count += 1
            guard count <= rowLimit else { throw SnapshotError("has more than \(rowLimit) rows in \(table.name)") }
            if let name = absent ?? requiredIndices.first(where: rows.isNull).map({ columns[$0] }) {
                throw SnapshotError(
                    """
                    is damaged: a row of \(table.name) has no \(name). Create a new one: rcdoctor scan HOST:PORT \
                    --save FILE.rcd
                    """
                )
            }
            insertion.bind(rowOf: rows)
            try insertion.run()
        }
    }
}

extension FactStore {
    /// The outcome of each collector on each node.
    package func collection() throws -> [CollectionFact] {
        try read { db in
            // Read by position and use a lookup table: there are about twenty rows per node.
            let collectors = Dictionary(uniqueKeysWithValues: CollectorName.allCases.map { ($0.rawValue, $0) })
            let sql = "SELECT node, collector, status, ms, detail FROM collection"
            let rows = try Row.fetchCursor(db, sql: sql).compactMap { row -> CollectionFact? in
                guard let collector = collectors[row[1]], let status = CollectionStatus(rawValue: row[2]) else {
                    return nil
                }
                return CollectionFact(
                    node: row[0],
                    collector: collector,
                    status: status,
                    milliseconds: row[3],
                    detail: row[4]
                )
            }
            return try Array(rows)
        }
    }

    /// Whether a collector has succeeded on any node.
    package func hasCollected(_ collector: CollectorName) throws -> Bool {
        let sql = "SELECT EXISTS (SELECT 1 FROM collection WHERE collector = ? AND status = 'ok')"
        return try read { try Bool.fetchOne($0, sql: sql, arguments: [collector.rawValue]) ?? false }
    }

    /// Whether captured traffic is among the facts.
    package func containsTraffic() throws -> Bool {
        try read { try Bool.fetchOne($0, sql: "SELECT EXISTS (SELECT 1 FROM capture_quality)") ?? false }
    }

    /// The scan that the facts come from; nil in an empty store.
    package func run() throws -> RunFact? {
        try read { db in
            try Row.fetchOne(db, sql: "SELECT started, kind, targets, tool_version, timeout_ms FROM run").map { row in
                RunFact(
                    started: row["started"],
                    kind: row["kind"],
                    targets: row["targets"],
                    toolVersion: row["tool_version"],
                    timeoutMilliseconds: row["timeout_ms"]
                )
            }
        }
    }

    /// The names by which operators know these nodes, one sentence each: pods, and names that nodes announce.
    package func names(of nodes: Set<String>) throws -> [String] {
        let sql = """
            SELECT node, iif(platform = 'docker', 'the container ', 'the pod ') || pod || coalesce(' on ' || machine, '') FROM pod
            UNION ALL
            SELECT node, value FROM config WHERE name = 'cluster-announce-human-nodename' AND value <> '' AND shadowed IS NULL
            ORDER BY 1
            """
        return try read { db in
            try Row.fetchAll(db, sql: sql).compactMap { row in
                guard let node: String = row[0], nodes.contains(node) else { return nil }
                return "\(node) is \(row[1] as String)"
            }
        }
    }

    /// Whether names of keys or clients are among the facts.
    package func containsUserData() throws -> Bool {
        let queries = FactCatalogue.collected.flatMap { table in
            table.columns.filter { $0.sensitivity == .userData }.map { column in
                // The name of a refused command is always kept.
                let exception = table.name == ACLLogFact.table.name ? " AND reason <> 'command'" : ""
                return "EXISTS (SELECT 1 FROM \(table.name) WHERE \(column.name) IS NOT NULL\(exception))"
            }
        }
        return try read { try Bool.fetchOne($0, sql: "SELECT " + queries.joined(separator: " OR ")) ?? false }
    }

    /// The user data that was omitted.
    package func leftOut() throws -> [LeftOutFact] {
        try read { db in
            try Row.fetchAll(db, sql: "SELECT what, count FROM left_out WHERE count > 0 ORDER BY what").map {
                LeftOutFact(what: $0["what"], count: $0["count"])
            }
        }
    }
}

extension FactStore {
    /// Writes the whole store into one SQLite file, readable by its owner alone.
    ///
    /// An existing file is replaced. Other users must not be able to write to the directory.
    package func save(to file: URL) throws {
        let manager = FileManager.default
        let partial = file.appendingPathExtension("partial")
        try? manager.removeItem(at: partial)
        let descriptor = open(partial.path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw SnapshotError("cannot write \(file.path): \(String(cString: strerror(errno)))")
        }
        close(descriptor)
        do {
            // Accepts an empty file and leaves its permissions alone.
            let target = try DatabaseQueue(path: partial.path)
            // A snapshot can be taken again, so it need not wait for the disk.
            try target.writeWithoutTransaction {
                try $0.execute(sql: "PRAGMA synchronous = OFF; PRAGMA journal_mode = OFF")
            }
            try database.backup(to: target)
        } catch {
            try? manager.removeItem(at: partial)
            throw SnapshotError("cannot write \(file.path): \(Self.reason(error))")
        }
        guard rename(partial.path, file.path) == 0 else {
            throw SnapshotError("cannot write \(file.path): \(String(cString: strerror(errno)))")
        }
    }

    private static func reason(_ error: any Error) -> String {
        guard let code = (error as? DatabaseError)?.resultCode else { return "\(error)" }
        // Use the standard message for a full disk.
        if code == .SQLITE_FULL { return String(cString: strerror(ENOSPC)) }
        return String(cString: sqlite3_errstr(code.rawValue))
    }

}

/// Identifies the scan in a snapshot without loading its facts.
package struct SnapshotMetadata: Sendable {
    /// RFC 3339, UTC.
    package let started: String
    /// live, files or capture.
    package let kind: String
    package let targets: [String]
    package let hasTraffic: Bool
    /// Addresses of the nodes that responded.
    package let nodes: [String]
    /// Whether a node was found at a guessed address.
    package private(set) var hasGuessedNodes = false

    /// `127.0.0.1:9001, 2026-12-17 11:02:33 UTC`.
    package var summary: String {
        let time = started.replacing("T", with: " ").replacing("Z", with: " UTC")
        return (targets + [time]).joined(separator: ", ")
    }

    package init(_ file: URL) throws {
        self = try SnapshotFile(file).read { db in
            let row = try Row.fetchOne(db, sql: "SELECT started, kind, targets FROM run")
            // The cell may hold anything: ignore values of another type.
            let texts = ["started", "kind", "targets"].map { name in
                row.flatMap { String.fromDatabaseValue($0[name] as DatabaseValue) } ?? ""
            }
            let hasTraffic =
                try SnapshotFile.tables(db).contains("capture_quality")
                && Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM capture_quality)") ?? false
            let nodes = try DatabaseValue.fetchAll(db, sql: "SELECT node FROM node WHERE state = 'answered' LIMIT 1000")
            var metadata = Self(texts, hasTraffic: hasTraffic, nodes: nodes.compactMap { String.fromDatabaseValue($0) })
            metadata.hasGuessedNodes =
                try SnapshotFile.tables(db).contains("guessed_address")
                && Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM guessed_address WHERE sought IS NULL)") ?? false
            return metadata
        }
    }

    private init(_ texts: [String], hasTraffic: Bool, nodes: [String]) {
        self.nodes = nodes
        started = texts[0]
        kind = texts[1]
        targets = texts[2].split(separator: " ").map(String.init)
        self.hasTraffic = hasTraffic
    }
}

/// Why a snapshot can't be written or read.
package struct SnapshotError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) {
        self.description = description
    }
}

extension FactStore {
    /// A snapshot at a third of the size: derived and empty tables are omitted.
    ///
    /// - Parameter directory: scratch directory; nothing is left in it.
    package func compactSnapshot(in directory: URL) throws -> Data {
        let file = directory.appending(path: "snapshot-\(UInt64.random(in: .min ... .max)).tmp")
        defer { try? FileManager.default.removeItem(at: file) }
        try save(to: file)
        let kept = Set(FactCatalogue.collected.map(\.name) + ["finding", "rule_result", "fix_step"])
        let database = try DatabaseQueue(path: file.path)
        try database.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF")
            for name in try SnapshotFile.tables(db) {
                let isEmpty = try Bool.fetchOne(db, sql: "SELECT NOT EXISTS (SELECT 1 FROM \(name))") ?? true
                if isEmpty || !kept.contains(name) { try db.execute(sql: "DROP TABLE \(name)") }
            }
            // Most tables have a few rows, and each has a page of its own.
            try db.execute(sql: "PRAGMA page_size = 1024; VACUUM")
        }
        try database.close()
        return try Data(contentsOf: file)
    }
}

extension FactStore {
    /// Copies selected rows from another store, rewriting some texts.
    ///
    /// - Parameters:
    ///   - replacements: new texts, by the text that each replaces.
    ///   - passwords: maps the other store's password numbers to ours; unmapped ones become unknown. Nil if all stay as
    ///     they are.
    ///   - place: where the other store was filled: the paths of two hosts never lead to one file.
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
                    let columns = table.columns.map(\.name)
                    let node = columns.firstIndex(of: "observer") ?? columns.firstIndex(of: "node")
                    let host = columns.firstIndex(of: "machine")
                    let password = columns.firstIndex(of: "value_no")
                    let path = columns.firstIndex(of: "real_path")
                    let insert = try target.makeStatement(sql: table.insertStatement)
                    let sql = "SELECT \(columns.joined(separator: ", ")) FROM \(table.name)"
                    let rows = try Row.fetchCursor(source, sql: sql)
                    while let row = try rows.next() {
                        var values = Array(row.databaseValues).map { value -> DatabaseValue in
                            guard case .string(let text) = value.storage, let word = replacements[text] else {
                                return value
                            }
                            return word.databaseValue
                        }
                        if let passwords, let password, let number = Int.fromDatabaseValue(values[password]) {
                            values[password] = passwords[number]?.databaseValue ?? .null
                        }
                        if let path, let text = String.fromDatabaseValue(values[path]), text.hasPrefix("/") {
                            values[path] = "\(place):\(text)".databaseValue
                        }
                        let about = [node, host].map { place in
                            place.flatMap { String.fromDatabaseValue(values[$0]) }
                        }
                        guard isWanted(table.name, about[0], about[1]) else { continue }
                        try insert.execute(arguments: StatementArguments(values))
                    }
                }
            }
        }
    }
}
