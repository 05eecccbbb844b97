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

    /// Ends a query, so that it can be bound and run again.
    func reset() { sqlite3_reset(handle) }

    func integer(at column: Int32) -> Int64 { sqlite3_column_int64(handle, column) }

    /// The text in a column, with invalid UTF-8 repaired; empty for NULL.
    func text(at column: Int32) -> String {
        guard let start = sqlite3_column_text(handle, column) else { return "" }
        let count = Int(sqlite3_column_bytes(handle, column))
        return String(unsafeUninitializedCapacity: count) { buffer in
            buffer.baseAddress?.initialize(from: start, count: count)
            return count
        }
    }

    /// Binds consecutive parameters, which are numbered from 1, and advances `parameter` past them.
    func bind(_ values: [FactValue], from parameter: inout Int32) {
        // In a debug build, an iterator costs more than the binding.
        let count = values.count
        var index = 0
        while index < count {
            bind(values[index], to: parameter)
            index += 1
            parameter += 1
        }
    }

    func bind(_ value: FactValue, to place: Int32) {
        switch value {
        case .null: sqlite3_bind_null(handle, place)
        case .integer(let number): sqlite3_bind_int64(handle, place, number)
        case .real(let number): sqlite3_bind_double(handle, place, number)
        case .text(let text):
            // SQLITE_TRANSIENT: SQLite keeps a copy. Pass the length, as a text may contain a zero byte.
            let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
            let count = UInt64(text.utf8.count)
            _ = text.withCString { sqlite3_bind_text64(handle, place, $0, count, transient, UInt8(SQLITE_UTF8)) }
        }
    }

    /// Binds the current row of a query on an untrusted database, repairing invalid UTF-8.
    func bind(rowOf query: RawStatement) {
        for column in 0..<sqlite3_column_count(query.handle) {
            if sqlite3_column_type(query.handle, column) == SQLITE_TEXT {
                bind(.text(query.text(at: column)), to: column + 1)
            } else {
                sqlite3_bind_value(handle, column + 1, sqlite3_column_value(query.handle, column))
            }
        }
    }
}
