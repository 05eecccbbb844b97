package import Facts
import GRDBSQLite
package import RuleFormat

/// A prepared query of a rule: what it reads, what it returns.
package final class RuleStatement {
    private let statement: OpaquePointer
    private let connection: RuleConnection
    /// Columns that it reads, by table, as SQLite reports them.
    package let reads: [String: Set<String>]
    package private(set) lazy var columns = (0..<sqlite3_column_count(statement)).map { index in
        sqlite3_column_name(statement, index).map { String(cString: $0) } ?? ""
    }

    /// The declared type of each result column; nil for computed columns.
    package var types: [FactType?] {
        (0..<sqlite3_column_count(statement)).map { index in
            sqlite3_column_decltype(statement, index).flatMap { FactType(rawValue: String(cString: $0).uppercased()) }
        }
    }

    init(_ statement: OpaquePointer, connection: RuleConnection, reads: [String: Set<String>]) {
        self.statement = statement
        self.connection = connection
        self.reads = reads
    }

    deinit {
        sqlite3_finalize(statement)
    }

    /// Names of its parameters without the colon; one that has no name is "?".
    package var parameters: [String] {
        let count = sqlite3_bind_parameter_count(statement)
        guard count > 0 else { return [] }
        return (1...count).map { index in
            sqlite3_bind_parameter_name(statement, index).map { String(String(cString: $0).dropFirst()) } ?? "?"
        }
    }

    /// The number of SQLite VM instructions executed over all runs.
    package var instructionCount: Int {
        Int(UInt32(bitPattern: sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, 0)))
    }

    /// The findings of one of a rule's queries, for which this statement was prepared.
    package func rows(of query: Rule, budget: RuleBudget) throws -> [ResultRow] {
        try rows(query.parameters, budget: budget).map { $0.returned(by: query) }
    }

    /// Binds the parameters and runs the query; parameters without a value are NULL.
    ///
    /// - Throws: `RuleSQLError` if the query fails or exceeds the budget. Excess rows are dropped instead if the budget
    ///   allows it.
    package func rows(_ values: [RuleParameter] = [], budget: RuleBudget = .stock) throws -> [ResultRow] {
        sqlite3_reset(statement)
        defer { sqlite3_reset(statement) }
        bind(values)
        connection.ruleGuard.beginRunning(budget)
        var rows: [ResultRow] = []
        var characters = 0
        while true {
            let code = sqlite3_step(statement)
            if code == SQLITE_DONE { return rows }
            guard code == SQLITE_ROW else { throw connection.lastError() }
            if rows.count == budget.rows {
                if budget.truncatesRows { return rows }
                throw RuleSQLError(message: "the query returns more than \(budget.rows) rows")
            }
            let cells = columns.indices.map { cell(Int32($0), characters: &characters) }
            guard characters <= budget.textBytes else {
                throw RuleSQLError(message: "the query result has more than \(budget.textBytes) characters")
            }
            rows.append(ResultRow(columns: columns, values: cells))
        }
    }

    private func bind(_ values: [RuleParameter]) {
        for (index, name) in parameters.enumerated() {
            let place = Int32(index + 1)
            switch values.first(where: { $0.name == name })?.value ?? .null {
            case .null: sqlite3_bind_null(statement, place)
            case .integer(let number): sqlite3_bind_int64(statement, place, number)
            case .real(let number): sqlite3_bind_double(statement, place, number)
            case .text(let text):
                // SQLITE_TRANSIENT: SQLite keeps a copy.
                let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
                sqlite3_bind_text(statement, place, text, -1, transient)
            }
        }
    }

    private func cell(_ index: Int32, characters: inout Int) -> FactValue {
        switch sqlite3_column_type(statement, index) {
        case SQLITE_INTEGER: return .integer(sqlite3_column_int64(statement, index))
        case SQLITE_FLOAT: return .real(sqlite3_column_double(statement, index))
        case SQLITE_TEXT:
            let count = Int(sqlite3_column_bytes(statement, index))
            characters += count
            guard let bytes = sqlite3_column_text(statement, index) else { return .null }
            return .text(String(decoding: UnsafeBufferPointer(start: bytes, count: count), as: UTF8.self))
        default: return .null
        }
    }
}
