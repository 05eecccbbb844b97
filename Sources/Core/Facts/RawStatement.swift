import GRDB
import GRDBSQLite

/// A statement that is stepped directly through SQLite, for half a million rows: boxing each cell for a general
/// interface costs more than storing it.
struct RawStatement {
    private let handle: OpaquePointer
    private let statement: Statement
    private let database: Database

    init(_ sql: String, database: Database) throws {
        statement = try database.cachedStatement(sql: sql)
        self.database = database
        handle = statement.sqliteStatement
    }

    /// Returns true if a row is available, false when done.
    func step() throws -> Bool {
        switch sqlite3_step(handle) {
        case SQLITE_ROW: return true
        case SQLITE_DONE: return false
        case let code:
            throw DatabaseError(
                resultCode: ResultCode(rawValue: code),
                message: database.sqliteConnection.map { String(cString: sqlite3_errmsg($0)) },
                sql: statement.sql
            )
        }
    }

    /// Runs a statement that returns no rows, and makes it ready for the next run.
    func run() throws {
        defer { sqlite3_reset(handle) }
        _ = try step()
    }

    func isNull(_ column: Int) -> Bool { sqlite3_column_type(handle, Int32(column)) == SQLITE_NULL }

    func bind(_ value: FactValue, at index: Int) {
        let place = Int32(index + 1)
        switch value {
        case .null: sqlite3_bind_null(handle, place)
        case .integer(let number): sqlite3_bind_int64(handle, place, number)
        case .real(let number): sqlite3_bind_double(handle, place, number)
        case .text(let text):
            // SQLITE_TRANSIENT: SQLite keeps a copy. Pass the length, as a text may contain a zero byte.
            let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
            _ = text.withCString { sqlite3_bind_text(handle, place, $0, Int32(clamping: text.utf8.count), transient) }
        }
    }

    /// Binds the current row of a query on an untrusted database, repairing invalid UTF-8.
    func bind(rowOf query: RawStatement) {
        for column in 0..<sqlite3_column_count(query.handle) {
            if sqlite3_column_type(query.handle, column) == SQLITE_TEXT {
                let start = sqlite3_column_text(query.handle, column)
                let bytes = UnsafeBufferPointer(start: start, count: Int(sqlite3_column_bytes(query.handle, column)))
                bind(.text(String(decoding: bytes, as: UTF8.self)), at: Int(column))
            } else {
                sqlite3_bind_value(handle, column + 1, sqlite3_column_value(query.handle, column))
            }
        }
    }
}
