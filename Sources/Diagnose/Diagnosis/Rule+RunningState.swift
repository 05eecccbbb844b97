import Facts
import RuleFormat

extension Rule {
    /// Tables of roles, members, slots and links.
    ///
    /// Files only say how these begin: a script, a Sentinel, an operator or a server whose files are elsewhere may change
    /// them.
    private static let runningState = Set(
        FactCatalogue.tables.filter { $0.filledBy.contains(where: CollectorName.ofClusters.contains) }.map(\.name)
            + ["replication", "replica_link", "copy", "connection_attempt", "broken_connection"]
    )

    /// Whether a finding that this query makes from files holds only if the servers run as the files describe them.
    var assumesRunningState: Bool {
        isProvedByFiles.map { !$0 } ?? !SQLTokens(statement).requiredTables.isDisjoint(with: Self.runningState)
    }
}
