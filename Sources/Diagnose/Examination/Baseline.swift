import ClusterModel
import Derivations
import Diagnosis
import Facts
package import Foundation
package import RuleFormat
import Rules

/// A snapshot whose findings the operator has accepted.
///
/// A finding's ID changes when its rule is renamed, merged or split, or gets another key. The current rules therefore
/// diagnose the snapshot again, and a finding is known if it takes the place of a recorded one.
package struct Baseline {
    private let file: URL
    private let findings: [FindingFact]
    /// The rules of the original scan.
    private let ruleIDs: Set<String>

    /// Whether the snapshot contains the results of a scan.
    package var hasResults: Bool { !ruleIDs.isEmpty }

    /// - Throws: `SnapshotError` if the file is damaged or is not a snapshot.
    package init(_ file: URL) throws {
        self.file = file
        (findings, ruleIDs) = try FactStore.results(inSnapshot: file)
    }

    /// The IDs of the recorded findings, and those that the given rules have for the same faults.
    package func knownFindings(under rules: [Rule]) throws -> Set<String> {
        let recordedIDs = Set(findings.map(\.id))
        guard !findings.isEmpty else { return [] }
        let current = try diagnose(with: rules)
        let currentIDs = Set(current.map(\.id))
        let currentRuleIDs = Set(rules.map(\.id))
        let vanished = findings.filter { !currentIDs.contains($0.id) }
        let successors = current.filter { finding in
            !recordedIDs.contains(finding.id)
                && vanished.contains { succeeds(finding, $0, whoseRuleExists: currentRuleIDs.contains($0.rule)) }
        }
        return recordedIDs.union(successors.map(\.id))
    }

    private func diagnose(with rules: [Rule]) throws -> [Finding] {
        let store = try FactStore(snapshot: file)
        let available = try AvailableInputs(in: store, from: Sources())
        let relevant = rules.compactMap { $0.keepingQueries(where: available.areRelevant) }
        let groups = try store.serverGroups()
        if groups.count <= 1 { try Derivations.run(on: store, samples: []) }
        let outcomes =
            try groups.count > 1
            ? GroupedEvaluation(store: store, groups: groups).evaluate(relevant)
            : RuleEngine(store: store).evaluate(relevant)
        return try Diagnosis(outcomes: outcomes, store: store).findings
    }

    private func succeeds(_ finding: Finding, _ recorded: FindingFact, whoseRuleExists: Bool) -> Bool {
        let recordedNodes = Set(recorded.nodes.split(separator: " ").map(String.init))
        let nodes = Set(finding.nodes.map(\.text))
        guard nodes == recordedNodes || !nodes.isDisjoint(with: recordedNodes) else { return false }
        if finding.rule.id == recorded.rule { return true }

        let mayHaveTakenOver = !whoseRuleExists || !ruleIDs.contains(finding.rule.id)
        // The operator has not accepted anything worse than the recorded finding.
        let isNoWorse = Severity(rawValue: recorded.severity).map { finding.ownSeverity <= $0 } ?? false
        return mayHaveTakenOver && isNoWorse
    }
}
