import Derivations
import Diagnosis
import Facts
import RuleFormat
import Rules

/// Evaluates the rules on files that describe several clusters or replication groups.
///
/// A query about nodes sees one group at a time, as in a live scan. A query about files sees all of them, because
/// unrelated servers can still conflict over a port or a data file.
struct GroupedEvaluation {
    let store: FactStore
    let groups: [Int]

    /// Fills the derived tables of the store, and returns one outcome for each rule.
    func evaluate(_ rules: [Rule]) throws -> [RuleOutcome] {
        let nodeRules = rules.compactMap { rule in rule.keepingQueries { !Self.isAboutFiles($0) } }
        let nodeOutcomes = try groups.flatMap { group in
            let part = try store.extract(serverGroup: group)
            try Derivations.run(on: part)
            try store.addDerivedFacts(of: part)
            return try RuleEngine(store: part).evaluate(nodeRules)
        }
        let fileRules = rules.compactMap { $0.keepingQueries(where: Self.isAboutFiles) }
        let aboutFiles = Dictionary(grouping: try RuleEngine(store: store).evaluate(fileRules), by: \.rule.id)
        let aboutNodes = Dictionary(grouping: nodeOutcomes, by: \.rule.id)
        return rules.map { rule in
            let status = Self.status(of: rule, inGroups: aboutNodes[rule.id] ?? [], inFiles: aboutFiles[rule.id] ?? [])
            return RuleOutcome(rule: rule, status: status)
        }
    }

    private static func isAboutFiles(_ query: Rule) -> Bool {
        let sources = (query.tableUsage ?? TableUsage(query)).needed.compactMap(FactCatalogue.table).map(\.filledBy)
        let needsNodes = sources.contains { !$0.isEmpty && $0.allSatisfy(CollectorName.live.contains) }
        return !needsNodes && sources.contains { !$0.contains(where: CollectorName.live.contains) }
    }

    private static func status(of rule: Rule, inGroups: [RuleOutcome], inFiles: [RuleOutcome]) -> RuleOutcome.Status {
        for case .broken(let reason) in (inGroups + inFiles).map(\.status) { return .broken(reason) }
        let rows = rows(of: rule, inGroups: inGroups) + inFiles.flatMap(\.rows)
        guard rows.isEmpty else { return .fired(rows) }
        // A rule about clusters has passed even if it does not apply to a standalone server beside them.
        let hasPassed = inGroups.contains { if case .clean = $0.status { true } else { false } }
        return ((hasPassed ? [] : inGroups) + inFiles).first?.status ?? .clean
    }

    /// Keeps the findings of different groups apart even if their keys are equal, as with the name `mymaster`.
    private static func rows(of rule: Rule, inGroups outcomes: [RuleOutcome]) -> [ResultRow] {
        var rows: [ResultRow] = []
        for (index, outcome) in outcomes.enumerated() {
            let earlier = Dictionary(grouping: rows) { Fingerprint.of(rule, row: $0) }
            for row in outcome.rows {
                guard let alike = earlier[Fingerprint.of(rule, row: row)] else {
                    rows.append(row)
                    continue
                }
                if !alike.contains(row) { rows.append(Fingerprint.distinguishing(row, byGroup: index + 1)) }
            }
        }
        return rows
    }
}
