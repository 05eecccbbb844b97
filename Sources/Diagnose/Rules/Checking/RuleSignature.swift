import Facts
package import RuleFormat

/// The inputs and outputs of a rule's query: the tables it reads, the collectors it needs, and its result columns.
package struct RuleSignature: Sendable {
    /// Columns by table.
    package let reads: [(table: String, columns: [String])]
    /// For each required table, the queries of which one must have succeeded.
    package let needs: [(table: String, queries: [String])]
    package let columns: [(name: String, type: String?)]

    package init(_ rule: Rule) throws {
        let store = try FactStore()
        let statement = try RuleConnection(store).prepare(rule.statement)
        reads = statement.reads.sorted { $0.key < $1.key }.map { ($0.key, $0.value.sorted()) }
        needs = RuleNeeds(rule, reads: statement.reads).collectors.map { ($0.table, $0.collectors.map(\.rawValue)) }
        columns = zip(statement.columns, statement.types).map { ($0, $1?.rawValue.lowercased()) }
    }
}
