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

extension RawStatement {
    /// Binds the parameters of one run in order; their texts share a buffer, or SQLite would allocate a copy of each.
    struct Parameters: ~Copyable {
        private static let capacity = 4096

        private let statement: RawStatement
        private let texts = UnsafeMutablePointer<UInt8>.allocate(capacity: capacity)
        private var usedBytes = 0
        private var count: Int32 = 0

        fileprivate init(of statement: RawStatement) { self.statement = statement }

        deinit {
            // The statement is cached, and must not keep pointers into the buffer.
            sqlite3_clear_bindings(statement.handle)
            texts.deallocate()
        }

        mutating func append(_ value: FactValue) {
            count += 1
            guard case .text(let text) = value, let length = copy(text) else { return statement.bind(value, to: count) }
            let start = UnsafeRawPointer(texts + usedBytes).assumingMemoryBound(to: CChar.self)
            // Without a destructor (SQLITE_STATIC), SQLite reads the text in place.
            sqlite3_bind_text(statement.handle, count, start, Int32(length), nil)
            usedBytes += length
        }

        /// Copies a text behind the used bytes, and returns its length; nil if it does not fit.
        private func copy(_ text: String) -> Int? {
            guard text.utf8.count <= Self.capacity - usedBytes else { return nil }
            let target = texts + usedBytes
            return text.utf8.withContiguousStorageIfAvailable { bytes in
                if let source = bytes.baseAddress { target.initialize(from: source, count: bytes.count) }
                return bytes.count
            }
        }

        fileprivate mutating func run() throws {
            try statement.run()
            usedBytes = 0
            count = 0
        }
    }

    /// Runs a statement that returns no rows repeatedly; `bind` supplies all parameters before each run.
    func run(times: Int, bind: (inout Parameters) -> Void) throws {
        var parameters = Parameters(of: self)
        for _ in 0..<times {
            bind(&parameters)
            try parameters.run()
        }
    }
}
