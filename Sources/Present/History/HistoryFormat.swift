import Foundation
import GRDB
import Platform

/// The SQLite file of a history: its settings, its tables and its version.
enum HistoryFormat {
    /// SQLite's application ID of our histories: "rcdh".
    private static let applicationID: Int32 = 0x7263_6468
    private static let version = 1
    /// Caps the file at 512 MB, with pages of 4 kB.
    private static let maxPages = 131_072

    /// Opens the file, and creates the tables of a new one unless `readonly` is set.
    ///
    /// - Throws: `HistoryError` if the file belongs to another application or to a newer version.
    static func openDatabase(at path: String, readonly: Bool) throws -> DatabaseQueue {
        if !readonly {
            // This creates the file with mode 0600; SQLite gives its auxiliary files the same permissions.
            let descriptor = try SafeFile.open(path, flags: O_RDWR | O_CREAT)
            close(descriptor)
        }
        let database = try DatabaseQueue(path: path, configuration: configuration(readonly: readonly))
        let fileApplicationID = try database.read { try Int32.fetchOne($0, sql: "PRAGMA application_id") }
        let fileVersion = try database.read { try Int.fetchOne($0, sql: "PRAGMA user_version") }

        let isUninitialized = fileApplicationID == 0
        if isUninitialized, !readonly {
            try database.write(createTables)
            return database
        }
        guard fileApplicationID == applicationID else {
            var error = HistoryError("\(path) was not written by rcdoctor watch")
            error.isUninitialized = isUninitialized
            throw error
        }
        if let fileVersion, fileVersion > version {
            throw HistoryError("\(path) was written by a newer rcdoctor. Upgrade rcdoctor to read it.")
        }
        return database
    }

    private static func configuration(readonly: Bool) -> Configuration {
        var configuration = Configuration()
        configuration.readonly = readonly
        configuration.busyMode = .timeout(2)
        configuration.prepareDatabase { db in
            try db.execute(sql: "PRAGMA trusted_schema = OFF")
            guard !readonly else { return }
            try db.execute(
                sql: """
                    PRAGMA auto_vacuum = INCREMENTAL; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;
                    PRAGMA journal_size_limit = 4194304; PRAGMA max_page_count = \(maxPages)
                    """
            )
        }
        return configuration
    }

    private static func createTables(in db: Database) throws {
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
                PRAGMA application_id = \(applicationID); PRAGMA user_version = \(version)
                """
        )
    }
}
