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
        // One store serves all groups, so that each query is prepared only once.
        let part = try FactStore()
        let prepared = try PreparedQueries(part)
        var aboutNodes: [String: [RuleOutcome.Status]] = [:]
        try store.forEachServerGroup(groups, in: part) {
            try Derivations.run(on: part)
            for outcome in try RuleEngine(store: part).evaluate(nodeRules, reusing: prepared) {
                aboutNodes[outcome.rule.id, default: []].append(outcome.status)
            }
        }
        let fileRules = rules.compactMap { $0.keepingQueries(where: Self.isAboutFiles) }
        let aboutFiles = Dictionary(grouping: try RuleEngine(store: store).evaluate(fileRules), by: \.rule.id)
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

    private static func status(of rule: Rule, inGroups: [RuleOutcome.Status], inFiles: [RuleOutcome])
        -> RuleOutcome.Status
    {
        for case .broken(let reason) in inGroups + inFiles.map(\.status) { return .broken(reason) }
        let rows = rows(of: rule, inGroups: inGroups) + inFiles.flatMap(\.rows)
        guard rows.isEmpty else { return .fired(rows) }
        // A rule about clusters has passed even if it does not apply to a standalone server beside them.
        let hasPassed = inGroups.contains { if case .clean = $0 { true } else { false } }
        return (hasPassed ? nil : inGroups.first) ?? inFiles.first?.status ?? .clean
    }

    /// Keeps the findings of different groups apart even if their keys are equal, as with the name `mymaster`.
    private static func rows(of rule: Rule, inGroups statuses: [RuleOutcome.Status]) -> [ResultRow] {
        var rows: [ResultRow] = []
        var earlier: [String: Set<ResultRow>] = [:]
        for case (let index, .fired(let found)) in statuses.enumerated() {
            let new = found.compactMap { row -> ResultRow? in
                guard let alike = earlier[Fingerprint.of(rule, row: row)] else { return row }
                return alike.contains(row) ? nil : Fingerprint.distinguishing(row, byGroup: index + 1)
            }
            for row in new { earlier[Fingerprint.of(rule, row: row), default: []].insert(row) }
            rows += new
        }
        return rows
    }
}
