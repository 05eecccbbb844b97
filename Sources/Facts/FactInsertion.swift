import GRDB
import GRDBSQLite

/// An INSERT that is reused for successive batches of rows.
struct FactInsertion {
    private let statement: RawStatement

    init(_ sql: String, _ database: Database) throws {
        statement = RawStatement(try database.cachedStatement(sql: sql), database)
        sqlite3_clear_bindings(statement.handle)
    }

    /// Adds rows that are contiguous in memory.
    ///
    /// Type-erased, so that one fast loop serves all tables.
    func run(_ rows: UnsafeRawPointer, _ count: Int, stride: Int, _ cells: [CellBinding]) throws {
        for number in 0..<count {
            let row = rows.advanced(by: number * stride)
            for (column, cell) in cells.enumerated() { cell(row, statement.handle, Int32(column + 1)) }
            try run()
        }
    }

    /// Adds the current row of a query on another database.
    func run(copying row: StepCursor) throws {
        for column in 0..<row.columns { row.bind(column, to: statement.handle) }
        try run()
    }

    /// Adds the row whose cells were bound.
    private func run() throws {
        defer { sqlite3_reset(statement.handle) }
        _ = try statement.step()
    }
}

extension FactValue {
    /// - Parameters:
    ///   - insertion: the prepared statement.
    ///   - place: counted from 1.
    func bind(to insertion: OpaquePointer, _ place: Int32) {
        switch self {
        case .null: sqlite3_bind_null(insertion, place)
        case .integer(let number): sqlite3_bind_int64(insertion, place, number)
        case .real(let number): sqlite3_bind_double(insertion, place, number)
        case .text(let text): text.bind(to: insertion, place)
        }
    }
}

extension FactConvertible {
    package func bind(to insertion: OpaquePointer, _ place: Int32) { factValue.bind(to: insertion, place) }
}

extension String {
    package func bind(to insertion: OpaquePointer, _ place: Int32) {
        // SQLITE_TRANSIENT: SQLite keeps a copy. Pass the length, as a text may contain a zero byte.
        let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
        var text = self
        text.withUTF8 { bytes in
            // SQLite would treat a nil pointer as NULL.
            guard let start = bytes.baseAddress, !bytes.isEmpty else {
                return _ = sqlite3_bind_text(insertion, place, "", 0, transient)
            }
            let count = Int32(clamping: bytes.count)
            start.withMemoryRebound(to: CChar.self, capacity: bytes.count) {
                _ = sqlite3_bind_text(insertion, place, $0, count, transient)
            }
        }
    }
}

extension Optional where Wrapped: FactConvertible {
    package func bind(to insertion: OpaquePointer, _ place: Int32) {
        if let self {
            self.bind(to: insertion, place)
        } else {
            sqlite3_bind_null(insertion, place)
        }
    }
}
