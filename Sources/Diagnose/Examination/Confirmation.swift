import Diagnosis
import Facts
import RuleFormat
import Rules

/// The recheck: a rule with `confirm` keeps only findings that were also present the first time.
enum Confirmation {
    /// The findings that require collecting the facts again.
    ///
    /// Consequences of a confirmed finding need no recheck, so typical faults are reported at once.
    static func doubtful(in diagnosis: Diagnosis) -> [Finding] {
        let findings = Dictionary(diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
        func isDoubtful(_ finding: Finding) -> Bool {
            guard finding.rule.confirmMilliseconds != nil else { return false }
            return finding.causedBy.flatMap { findings[$0] }.map(isDoubtful) ?? true
        }
        return diagnosis.findings.filter(isDoubtful)
    }

    /// Records that there was no time for the recheck.
    static func cutShort(_ doubtful: [Rule]) -> CollectionFact {
        let ids = Set(doubtful.map(\.id)).sorted().joined(separator: ", ")
        return CollectionFact(
            node: "second scan",
            collector: .connect,
            status: .timedOut,
            detail: "the second check was interrupted. Unconfirmed findings may be transient and are omitted: \(ids)"
        )
    }

    /// Keeps what an earlier scan also found.
    static func keep(_ outcomes: [RuleOutcome], seenIn earlier: [RuleOutcome]) -> [RuleOutcome] {
        let ids = Set(earlier.flatMap { outcome in outcome.rows.map { Fingerprint.of(outcome.rule, $0) } })
        return keep(outcomes) { ids.contains(Fingerprint.of($0, $1)) }
    }

    /// Drops transient rows of rules that require a recheck; other rules keep theirs.
    static func keep(_ outcomes: [RuleOutcome], where isLasting: (Rule, ResultRow) -> Bool) -> [RuleOutcome] {
        outcomes.map { outcome in
            guard case .fired(let rows) = outcome.status else { return outcome }
            let lasting = rows.filter {
                outcome.rule.applying($0).confirmMilliseconds == nil || isLasting(outcome.rule, $0)
            }
            var kept = outcome
            kept.status = lasting.isEmpty ? .clean : .fired(lasting)
            return kept
        }
    }
}
