/// Why a rule's query can't be prepared or run.
package struct RuleSQLError: Error, Sendable, Hashable, CustomStringConvertible {
    package let message: String
    /// Byte offset in the query, if SQLite reports it.
    package var offset: Int?

    package var description: String { message }
}

/// Time and memory limits for a rule's query.
package struct RuleBudget: Sendable, Hashable {
    /// The limit on the CPU time of the running thread.
    package var seconds: Double
    package var rows: Int
    /// The maximum total size of all text cells, in UTF-8 bytes.
    package var textBytes: Int
    /// The additional memory that SQLite may allocate while the query runs, in bytes.
    package var memory: Int64
    /// Whether excess rows are dropped or fail the rule.
    package var truncatesRows: Bool

    /// For built-in rules, whose cost was measured.
    package static let stock = RuleBudget(
        seconds: 10,
        rows: 100_000,
        textBytes: 64_000_000,
        memory: 512 << 20,
        truncatesRows: false
    )
    /// For an operator's custom rules.
    package static let user = RuleBudget(
        seconds: 1,
        rows: 10_000,
        textBytes: 4_000_000,
        memory: 128 << 20,
        truncatesRows: false
    )
}
