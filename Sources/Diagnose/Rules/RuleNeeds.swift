package import Facts
package import RuleFormat

/// What must be collected for a rule's empty result to be meaningful.
package struct RuleNeeds: Sendable, Hashable {
    /// Tables that it reads, except those declared optional, or used only in a LEFT JOIN or a result column.
    package let tables: [String]

    /// - Parameter reads: columns by table, as SQLite's authorizer reported them.
    package init(_ query: Rule, reads: [String: Set<String>]) {
        tables = Set(reads.keys).subtracting(SQLTokens(query.statement).optionalTables).subtracting(
            query.optionalTables
        ).sorted()
    }

    /// For each required table, the collectors of which one must have succeeded somewhere.
    package var collectors: [(table: String, collectors: [CollectorName])] {
        tables.compactMap { name in
            guard let table = FactCatalogue.table(named: name), !table.filledBy.isEmpty else { return nil }
            return (name, table.filledBy)
        }
    }
}

extension Rule {
    private static let trafficTables = Set(FactCatalogue.tables.filter(\.isTrafficOnly).map(\.name))

    /// Whether this is a stock rule whose query is about a capture, which may hold any version and topology.
    package var readsTraffic: Bool { tableUsage?.tables.contains(where: Self.trafficTables.contains) ?? false }

    /// Whether this is a stock rule whose query needs a measurement of the load, which `why` and `watch` make.
    package var readsMeasurement: Bool {
        let measured = [PingSeriesFact.table, QueueFact.table, MeasurementGapFact.table].map(\.name)
        return tableUsage?.needed.contains(where: measured.contains) ?? false
    }
}
