import ClusterModel
import Diagnosis
import Facts
import RuleFormat
import Rules

/// Filters out transient findings: a rule with `confirm` reports only what two passes have both found.
enum Confirmation {
    /// The findings that may be transient, including those that block a repair but are not reported.
    ///
    /// A consequence of a finding without `confirm` is certain as well, so typical faults are reported at once.
    static func unconfirmed(in diagnosis: Diagnosis) -> [Finding] {
        let findingsByID = Dictionary(diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
        func mayBeTransient(_ finding: Finding) -> Bool {
            guard finding.rule.confirmMilliseconds != nil else { return false }
            guard let causeID = finding.causedBy, let cause = findingsByID[causeID] else { return true }
            return mayBeTransient(cause)
        }
        let unreportedBlockers = diagnosis.blockers.filter { blocker in findingsByID[blocker.id] == nil }
        return (diagnosis.findings + unreportedBlockers).filter(mayBeTransient)
    }

    /// Returns the fact that records an interrupted pass, and names the rules whose findings are omitted.
    static func interruptionFact(omitting findings: [Finding]) -> CollectionFact {
        let ruleIDs = Set(findings.map(\.rule.id)).sorted().joined(separator: ", ")
        return CollectionFact(
            node: NodeName(standIn: .secondScan),
            collector: .connect,
            status: .timedOut,
            detail:
                "the second check was interrupted. Unconfirmed findings may be transient and are omitted: \(ruleIDs)"
        )
    }

    static func findingIDs(in outcomes: [RuleOutcome]) -> Set<String> {
        var ids: Set<String> = []
        for outcome in outcomes {
            for row in outcome.rows { ids.insert(Fingerprint.of(outcome.rule, row: row)) }
        }
        return ids
    }

    /// Drops the findings that need confirmation and are missing from `earlier`.
    static func keep(_ outcomes: [RuleOutcome], seenIn earlier: [RuleOutcome]) -> [RuleOutcome] {
        let earlierIDs = findingIDs(in: earlier)
        return keep(outcomes) { rule, row in earlierIDs.contains(Fingerprint.of(rule, row: row)) }
    }

    /// Drops the findings that need confirmation and for which `isConfirmed` returns false.
    static func keep(_ outcomes: [RuleOutcome], where isConfirmed: (Rule, ResultRow) -> Bool) -> [RuleOutcome] {
        outcomes.map { outcome in
            guard case .fired(let rows) = outcome.status else { return outcome }
            let keptRows = rows.filter { row in
                let needsConfirmation = outcome.rule.applying(row).confirmMilliseconds != nil
                return !needsConfirmation || isConfirmed(outcome.rule, row)
            }
            var kept = outcome
            kept.status = keptRows.isEmpty ? .clean : .fired(keptRows)
            return kept
        }
    }
}
