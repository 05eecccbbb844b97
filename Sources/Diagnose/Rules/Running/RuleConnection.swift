package import Facts
import GRDBSQLite
package import RuleFormat

/// A dedicated connection to the facts, on which rules are prepared and run.
///
/// It can't write, attach, load, recurse or read anything but fact tables, whatever the rule says: rules from an
/// operator's directory are treated as hostile. Prepared statements must not outlive it.
package final class RuleConnection {
    let handle: OpaquePointer
    let ruleGuard = RuleGuard()
    private var isAuthorizerEnabled = false

    /// - Parameter maxText: a tight limit for each text and row, in bytes. Time is checked only between calls of SQL
    ///   functions, and some of those take quadratic time.
    package init(_ store: FactStore, maxText: Int32? = nil) throws {
        var opened: OpaquePointer?
        let flags = SQLITE_OPEN_READONLY | SQLITE_OPEN_URI | SQLITE_OPEN_NOMUTEX
        let code = sqlite3_open_v2(store.address, &opened, flags, nil)
        guard code == SQLITE_OK, let opened else {
            let reason = opened.map { String(cString: sqlite3_errmsg($0)) } ?? "out of memory"
            sqlite3_close_v2(opened)
            throw RuleSQLError(message: "the facts can't be opened for rules: \(reason)")
        }
        handle = opened
        try restrict(maxText)
    }

    deinit {
        sqlite3_close_v2(handle)
    }

    private func restrict(_ maxText: Int32?) throws {
        for pragma in ["query_only = ON", "trusted_schema = OFF", "temp_store = MEMORY"] {
            guard sqlite3_exec(handle, "PRAGMA \(pragma)", nil, nil, nil) == SQLITE_OK else { throw lastError() }
        }
        SQLFunctions.register(on: handle)
        for (limit, value) in Self.limits { sqlite3_limit(handle, limit, value) }
        if let maxText {
            // Load the schema first: its rows would exceed the limit.
            sqlite3_exec(handle, "SELECT 1 FROM run", nil, nil, nil)
            sqlite3_limit(handle, SQLITE_LIMIT_LENGTH, maxText)
        }
        setAuthorizerEnabled(true)
        // Every thousand SQLite VM steps, about 20 microseconds.
        sqlite3_progress_handler(
            handle,
            maxText == nil ? 1000 : 1,
            { context in
                guard let context else { return 1 }
                return Unmanaged<RuleGuard>.fromOpaque(context).takeUnretainedValue().shouldContinue() ? 0 : 1
            },
            Unmanaged.passUnretained(ruleGuard).toOpaque()
        )
    }

    /// Turns the guard's read checks on or off; call only while no statement is prepared.
    private func setAuthorizerEnabled(_ isWanted: Bool) {
        guard isWanted != isAuthorizerEnabled else { return }
        isAuthorizerEnabled = isWanted
        guard isWanted else {
            sqlite3_set_authorizer(handle, nil, nil)
            return
        }
        sqlite3_set_authorizer(
            handle,
            { context, action, first, second, _, _ in
                if action == SQLITE_SELECT { return SQLITE_OK }
                guard let context else { return SQLITE_DENY }
                let ruleGuard = Unmanaged<RuleGuard>.fromOpaque(context).takeUnretainedValue()
                let one = first.map { String(cString: $0) } ?? ""
                let two = second.map { String(cString: $0) } ?? ""
                return ruleGuard.allows(action, first: one, second: two) ? SQLITE_OK : SQLITE_DENY
            },
            Unmanaged.passUnretained(ruleGuard).toOpaque()
        )
    }

    private static let limits: [(Int32, Int32)] = [
        (SQLITE_LIMIT_ATTACHED, 0), (SQLITE_LIMIT_LENGTH, 4_000_000), (SQLITE_LIMIT_SQL_LENGTH, 100_000),
        (SQLITE_LIMIT_COLUMN, 300), (SQLITE_LIMIT_EXPR_DEPTH, 200), (SQLITE_LIMIT_COMPOUND_SELECT, 50),
        (SQLITE_LIMIT_VDBE_OP, 100_000), (SQLITE_LIMIT_FUNCTION_ARG, 64), (SQLITE_LIMIT_VARIABLE_NUMBER, 100),
        (SQLITE_LIMIT_TRIGGER_DEPTH, 0), (SQLITE_LIMIT_WORKER_THREADS, 0),
    ]

    /// The rows of all queries of a rule.
    package func rows(of rule: Rule, budget: RuleBudget) throws -> [ResultRow] {
        try rule.queries.flatMap { try prepare($0.statement).rows(of: $0, budget: budget) }
    }

    /// Prepares exactly one statement.
    ///
    /// - Parameter isChecked: `rules check` has already vetted it, so the guard, which costs more than all the rest, is
    ///   skipped, and the statement's reads are not recorded.
    /// - Throws: `RuleSQLError` if the SQL is invalid, is not a single read-only query, or is denied by the guard.
    package func prepare(_ sql: String, isChecked: Bool = false) throws -> RuleStatement {
        setAuthorizerEnabled(!isChecked)
        ruleGuard.beginPreparing()
        var statement: OpaquePointer?
        var rest = 0
        let bytes = Array(sql.utf8CString)
        let code = bytes.withUnsafeBufferPointer { buffer -> Int32 in
            var tail: UnsafePointer<CChar>?
            let code = sqlite3_prepare_v2(handle, buffer.baseAddress, Int32(bytes.count), &statement, &tail)
            if let tail, let base = buffer.baseAddress { rest = tail - base }
            return code
        }
        guard code == SQLITE_OK else {
            let offset = sqlite3_error_offset(handle)
            let place = offset >= 0 ? Int(offset) : nil
            if let refusal = ruleGuard.refusal { throw RuleSQLError(message: refusal, offset: place) }
            throw RuleSQLError(message: String(cString: sqlite3_errmsg(handle)), offset: place)
        }
        guard let statement else { throw RuleSQLError(message: "there is no query") }
        let prepared = RuleStatement(statement, connection: self, reads: ruleGuard.reads)
        guard sqlite3_stmt_readonly(statement) != 0, sqlite3_column_count(statement) > 0 else {
            throw RuleSQLError(message: "a rule must be read-only")
        }
        try requireEnd(bytes, rest: rest)
        return prepared
    }

    /// Nothing but blanks, comments and one semicolon may follow the first statement.
    private func requireEnd(_ bytes: [CChar], rest: Int) throws {
        var place = rest
        while place < bytes.count - 1 {
            var next: OpaquePointer?
            var end = place
            let code = bytes.withUnsafeBufferPointer { buffer -> Int32 in
                guard let base = buffer.baseAddress else { return SQLITE_OK }
                var tail: UnsafePointer<CChar>?
                let code = sqlite3_prepare_v2(handle, base + place, Int32(bytes.count - place), &next, &tail)
                if let tail { end = tail - base }
                return code
            }
            let isSomething = code != SQLITE_OK || next != nil
            sqlite3_finalize(next)
            if isSomething {
                throw RuleSQLError(
                    message: "a rule must be a single statement, but a second one starts here",
                    offset: place
                )
            }
            guard end > place else { return }
            place = end
        }
    }

    func lastError() -> RuleSQLError {
        RuleSQLError(message: ruleGuard.stopReason ?? String(cString: sqlite3_errmsg(handle)))
    }
}
