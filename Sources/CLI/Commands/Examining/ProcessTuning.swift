import CSQLite
import RuleFormat
import RuleLoading

/// Settings of the whole process that make scans faster.
enum ProcessTuning {
    /// Disables SQLite's memory statistics, whose global lock costs parallel rules a seventh of a scan.
    ///
    /// Only untrusted rules and snapshots need the statistics, for their budget. Has no effect once SQLite is in use.
    static func prepareSQLite(for book: RuleBook) {
        let hasCustomRules = book.rules.contains(where: \.isCustom)
        if Program.ownsProcess, !hasCustomRules { sqlite_disable_memory_statistics() }
    }
}
