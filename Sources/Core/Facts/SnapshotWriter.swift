import Foundation
import GRDB
import GRDBSQLite

/// Writes the database of a store to a snapshot file.
struct SnapshotWriter {
    /// The tables with the results of the original scan, which a compact snapshot keeps beside the collected facts.
    private static let resultTables = ["finding", "rule_result", "fix_step"]

    let file: URL

    /// Writes a temporary file and renames it, so that a failure leaves an existing snapshot intact.
    func write(_ database: DatabaseQueue) throws {
        let partial = file.appendingPathExtension("partial")
        try createPrivateFile(partial)
        do {
            try Self.backUp(database, to: partial)
        } catch {
            try? FileManager.default.removeItem(at: partial)
            throw failure(because: Self.reason(for: error))
        }
        guard rename(partial.path, file.path) == 0 else { throw failure(because: Self.reason(forErrno: errno)) }
    }

    /// Removes the derived and the empty tables from the file that has been written.
    func compact() throws {
        let keptTables = Set(FactCatalogue.collected.map(\.name) + Self.resultTables)
        let database = try DatabaseQueue(path: file.path)
        try database.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF")
            for table in try SnapshotFile.tables(db) {
                let isNeeded = try keptTables.contains(table) && db.hasRows(in: table)
                if !isNeeded { try db.execute(sql: "DROP TABLE \(table)") }
            }
            // Small pages save space, because each table takes at least one page and most have only a few rows.
            try db.execute(sql: "PRAGMA page_size = 1024; VACUUM")
        }
        try database.close()
    }

    /// Creates an empty file that only its owner can read; SQLite accepts such a file and keeps its permissions.
    private func createPrivateFile(_ newFile: URL) throws {
        try? FileManager.default.removeItem(at: newFile)
        let descriptor = open(newFile.path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw failure(because: Self.reason(forErrno: errno)) }
        close(descriptor)
    }

    private static func backUp(_ database: DatabaseQueue, to file: URL) throws {
        let target = try DatabaseQueue(path: file.path)
        // A snapshot can be taken again, so it need not wait for the disk.
        try target.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA synchronous = OFF; PRAGMA journal_mode = OFF")
        }
        try database.backup(to: target)
    }

    private func failure(because reason: String) -> SnapshotError {
        SnapshotError("cannot write \(file.path): \(reason)")
    }

    private static func reason(for error: any Error) -> String {
        guard let code = (error as? DatabaseError)?.resultCode else { return "\(error)" }
        // Use the standard message for a full disk.
        if code == .SQLITE_FULL { return reason(forErrno: ENOSPC) }
        return String(cString: sqlite3_errstr(code.rawValue))
    }

    private static func reason(forErrno code: Int32) -> String { String(cString: strerror(code)) }
}
