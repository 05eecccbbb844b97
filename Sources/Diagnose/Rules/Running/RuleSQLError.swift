/// Why a rule's query can't be prepared or run.
package struct RuleSQLError: Error, Sendable, Hashable, CustomStringConvertible {
    package let message: String
    /// Byte offset in the query, if SQLite reports it.
    package var offset: Int?

    package var description: String { message }
}

/// Time and memory limits for a rule's query.
package struct RuleBudget: Sendable, Hashable {
    package var seconds: Double
    package var rows: Int
    /// Characters of all cells together.
    package var characters: Int
    /// Memory that SQLite may take in addition while it runs, bytes.
    package var memory: Int64
    /// Whether excess rows are dropped or fail the rule.
    package var cutsRows: Bool

    /// For built-in rules, whose cost was measured.
    package static let stock = RuleBudget(
        seconds: 10,
        rows: 10_000,
        characters: 64_000_000,
        memory: 512 << 20,
        cutsRows: true
    )
    /// For an operator's custom rules.
    package static let user = RuleBudget(
        seconds: 1,
        rows: 10_000,
        characters: 4_000_000,
        memory: 128 << 20,
        cutsRows: false
    )
}
