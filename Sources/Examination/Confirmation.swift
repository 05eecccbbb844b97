import Diagnosis
import Facts
import RuleFormat
import Rules

/// The second look: a rule with `confirm` keeps only findings that stood there the first time too.
enum Confirmation {
    /// The findings for whose sake the facts must be collected again.
    ///
    /// What follows from a finding that is certain already needs no second look, so the usual fault is told at once.
    static func doubtful(in diagnosis: Diagnosis) -> [Finding] {
        let findings = Dictionary(diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
        func isDoubtful(_ finding: Finding) -> Bool {
            guard finding.rule.confirmMilliseconds != nil else { return false }
            return finding.causedBy.flatMap { findings[$0] }.map(isDoubtful) ?? true
        }
        return diagnosis.findings.filter(isDoubtful)
    }

    /// What is said where there was no time for the second look.
    static func cutShort(_ doubtful: [Rule]) -> CollectionFact {
        let ids = Set(doubtful.map(\.id)).sorted().joined(separator: ", ")
        return CollectionFact(
            node: "second look",
            collector: .connect,
            status: .timedOut,
            detail: "the second check was interrupted. Unconfirmed findings may be transient and are omitted: \(ids)"
        )
    }

    /// What an earlier look found, too.
    static func keep(_ outcomes: [RuleOutcome], seenIn earlier: [RuleOutcome]) -> [RuleOutcome] {
        let ids = Set(earlier.flatMap { outcome in outcome.rows.map { Fingerprint.of(outcome.rule, $0) } })
        return keep(outcomes) { ids.contains(Fingerprint.of($0, $1)) }
    }

    /// Drops rows that did not last, of rules that want a second look; the others' are certain.
    static func keep(_ outcomes: [RuleOutcome], where isLasting: (Rule, ResultRow) -> Bool) -> [RuleOutcome] {
        outcomes.map { outcome in
            guard outcome.rule.confirmMilliseconds != nil, case .fired(let rows) = outcome.status else {
                return outcome
            }
            let lasting = rows.filter { isLasting(outcome.rule, $0) }
            var kept = outcome
            kept.status = lasting.isEmpty ? .clean : .fired(lasting)
            return kept
        }
    }
}
