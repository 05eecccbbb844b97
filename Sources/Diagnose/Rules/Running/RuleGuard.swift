import Facts
import GRDBSQLite
import Platform

/// Watches SQLite while it prepares and runs a rule: allows reads of fact tables, denies everything else, and records
/// which columns are read.
final class RuleGuard {
    /// Columns read, by table.
    private(set) var reads: [String: Set<String>] = [:]
    /// The first operation that was denied.
    private(set) var refusal: String?
    /// Why the running query was interrupted.
    private(set) var stopReason: String?
    /// Nil until the first rule runs: reading the schema before that has no budget.
    private var deadline: ContinuousClock.Instant?
    private var budget = RuleBudget.stock
    private var secondsBefore = 0.0
    private var memoryBefore: Int64 = 0

    /// Functions that aggregate, compare or select; none that load, write, or inflate small inputs.
    private static let functions = SQLFunctions.names.union([
        "abs", "avg", "ceil", "ceiling", "char", "coalesce", "count", "cume_dist", "dense_rank", "first_value", "floor",
        "format", "glob", "group_concat", "hex", "ifnull", "iif", "instr", "julianday", "lag", "last_value", "lead",
        "length",
        "like", "likelihood", "likely", "lower", "ltrim", "max", "min", "nth_value", "ntile", "nullif", "percent_rank",
        "printf", "quote", "rank", "replace", "round", "row_number", "rtrim", "sign", "substr", "substring", "sum",
        "total", "trim", "typeof", "unicode", "unlikely", "upper",
    ])
    private static let tables = Set(FactCatalogue.tables.map(\.name))

    func beginPreparing() {
        reads = [:]
        refusal = nil
    }

    func beginRunning(_ budget: RuleBudget) {
        self.budget = budget
        stopReason = nil
        deadline = .now + .milliseconds(Int(budget.seconds * 1000))
        secondsBefore = ThreadClock.seconds
        memoryBefore = sqlite3_memory_used()
    }

    /// Whether SQLite may continue.
    func shouldContinue() -> Bool {
        guard let deadline else { return true }
        // A busy host must not break a rule, so CPU time decides; the deadline only saves the system call.
        if ContinuousClock.now > deadline, ThreadClock.seconds - secondsBefore > budget.seconds {
            stopReason = "the query was stopped after \(budget.seconds) s"
        } else if sqlite3_memory_used() - memoryBefore > budget.memory {
            stopReason = "the query was stopped for using more than \(budget.memory >> 20) MB of memory"
        }
        return stopReason == nil
    }

    func allows(_ action: Int32, first: String, second: String) -> Bool {
        switch action {
        case SQLITE_READ:
            return allowsReading(first.lowercased(), column: second)
        case SQLITE_FUNCTION:
            return Self.functions.contains(second.lowercased()) || refuse("a rule may not call \(second)()")
        case SQLITE_RECURSIVE: return refuse("a rule may not recurse")
        case SQLITE_ATTACH, SQLITE_DETACH: return refuse("a rule may not attach another database")
        case SQLITE_PRAGMA: return refuse("a rule may not use PRAGMA")
        case SQLITE_INSERT, SQLITE_UPDATE, SQLITE_DELETE:
            // CREATE, DROP, and table-valued functions write to SQLite's own catalogue first.
            if first.hasPrefix("sqlite_") {
                return refuse("a rule must be read-only and use only fact tables")
            }
            return refuse("a rule must be read-only, but this one writes to '\(first)'")
        case SQLITE_TRANSACTION, SQLITE_SAVEPOINT: return refuse("a rule may not use transactions")
        default: return refuse("a rule must be read-only")
        }
    }

    private func allowsReading(_ table: String, column: String) -> Bool {
        guard Self.tables.contains(table) else {
            // Where no column is read, as in count(*), the name may also be one that the query defined itself.
            let isOwn = column.isEmpty && !table.hasPrefix("sqlite_") && !table.hasPrefix("pragma_")
            return isOwn || refuse("'\(table)' is not a fact table")
        }
        if reads[table] == nil { reads[table] = [] }
        if !column.isEmpty { reads[table]?.insert(column) }
        return true
    }

    private func refuse(_ reason: String) -> Bool {
        if refusal == nil { refusal = reason }
        return false
    }
}
