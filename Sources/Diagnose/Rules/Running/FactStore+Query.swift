package import Facts
import Foundation
import GRDB
import GRDBSQLite

extension FactStore {
    private static let batchSize = 1000
    /// Twice the limit on a table of a snapshot.
    private static let maxQueryRows = 10_000_000
    /// About a minute, in thousands of SQLite instructions; an endless query that sorts would fill the disk.
    private static let maxQuerySteps = 1_000_000
    private static let maxCellBytes: Int32 = 16 << 20

    /// Runs a user's read-only query, and passes on its rows in batches: at least one, which may be empty.
    ///
    /// - Parameter receive: returns false to stop the query.
    /// - Throws: `DatabaseError`; `RuleSQLError` if the query exceeds a limit.
    package func query(_ sql: String, receive: (_ rows: [ResultRow], _ columns: [String]) throws -> Bool) throws {
        // Unlike `read`, this refuses writes.
        try database.read { db in
            try Self.withLimits(on: db) {
                let statements = try db.allStatements(sql: sql)
                guard let statement = try statements.next(), try statements.next() == nil else {
                    throw RuleSQLError(message: "it must be exactly one statement")
                }
                let columns = statement.columnNames
                let cursor = try Row.fetchCursor(statement)
                var batch: [ResultRow] = []
                var (count, bytes) = (0, 0)
                func nextRow() throws -> Row? {
                    do {
                        return try cursor.next()
                    } catch {
                        if !batch.isEmpty { _ = try receive(batch, columns) }
                        throw error
                    }
                }
                while let row = try nextRow() {
                    count += 1
                    guard count <= Self.maxQueryRows else {
                        _ = try receive(batch, columns)
                        throw RuleSQLError(message: "it returns more than \(Self.maxQueryRows) rows. Add LIMIT.")
                    }
                    let values: [FactValue] = row.databaseValues.map {
                        FactValue.fromDatabaseValue($0) ?? Self.literal(ofBlob: $0)
                    }
                    batch.append(ResultRow(columns: columns, values: values))
                    bytes = values.reduce(bytes) { $0 + ($1.text?.utf8.count ?? 0) }
                    guard batch.count == Self.batchSize || bytes > Self.maxCellBytes else { continue }
                    guard try receive(batch, columns) else { return }
                    (batch, bytes) = ([], 0)
                }
                _ = try receive(batch, columns)
            }
        }
    }

    /// No fact is a BLOB, but an expression can be.
    private static func literal(ofBlob value: DatabaseValue) -> FactValue {
        .text("X'" + (Data.fromDatabaseValue(value) ?? Data()).map { String(format: "%02X", $0) }.joined() + "'")
    }

    private static func withLimits(on db: Database, run: () throws -> Void) throws {
        var stepsLeft = maxQuerySteps
        try withUnsafeMutablePointer(to: &stepsLeft) { stepsLeft in
            let spendStep: @convention(c) (UnsafeMutableRawPointer?) -> Int32 = { context in
                guard let stepsLeft = context?.assumingMemoryBound(to: Int.self) else { return 1 }
                stepsLeft.pointee -= 1
                return stepsLeft.pointee < 0 ? 1 : 0
            }
            sqlite3_progress_handler(db.sqliteConnection, 1000, spendStep, stepsLeft)
            let usualLength = sqlite3_limit(db.sqliteConnection, SQLITE_LIMIT_LENGTH, maxCellBytes)
            defer {
                sqlite3_progress_handler(db.sqliteConnection, 0, nil, nil)
                sqlite3_limit(db.sqliteConnection, SQLITE_LIMIT_LENGTH, usualLength)
            }
            do {
                try run()
            } catch DatabaseError.SQLITE_INTERRUPT {
                throw RuleSQLError(message: "it was stopped after a billion steps. Check its joins and recursions.")
            } catch DatabaseError.SQLITE_TOOBIG {
                throw RuleSQLError(message: "a value is larger than \(maxCellBytes >> 20) MB")
            }
        }
    }
}
