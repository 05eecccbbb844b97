package import RuleFormat
import Rules

/// How the operator wants known findings to be treated.
///
/// Everything except `overriddenRules` changes only what is reported and proposed, and never what is safe.
package struct ReportPolicy: Sendable {
    package var mutes: [RuleMute]
    /// Findings of an earlier scan, and the file that contains them.
    package var baseline: (file: String, findings: Set<String>)?
    /// The UTC date against which mutes expire, such as `2026-12-31`.
    package var today: String
    /// The IDs of the rules that are left out.
    package var ignoredRules: Set<String> = []
    /// The severities that replace those of the rules, by rule ID.
    package var severities: [String: Severity] = [:]
    /// The IDs of the rules whose findings block nothing, from `--override`.
    package var overriddenRules: Set<String> = []

    package init(mutes: [RuleMute] = [], baseline: (file: String, findings: Set<String>)? = nil, today: String = "") {
        self.mutes = mutes
        self.baseline = baseline
        self.today = today
    }

    /// The rule as the operator sees it; nil if the rule is ignored.
    package func reported(_ rule: Rule) -> Rule? {
        guard !ignoredRules.contains(rule.id) else { return nil }
        guard let severity = severities[rule.id] else { return rule }
        var rule = rule
        rule.severity = severity
        rule.hasFixedSeverity = true
        return rule
    }

    func reported(_ outcomes: [RuleOutcome]) -> [RuleOutcome] {
        outcomes.compactMap { outcome in
            reported(outcome.rule).map {
                RuleOutcome(rule: $0, status: outcome.status, hosts: outcome.hosts, coversNodes: outcome.coversNodes)
            }
        }
    }

    /// Whether the policy may hide or change a finding of this outcome.
    func affects(_ outcome: RuleOutcome) -> Bool {
        guard !outcome.rows.isEmpty else { return false }
        let id = outcome.rule.id
        let isMuted = baseline != nil || mutes.contains { $0.rule == id }
        return isMuted || ignoredRules.contains(id) || severities[id] != nil
    }

    /// Marks known findings.
    ///
    /// - Returns: notes on why mutes did not apply.
    func apply(to findings: inout [Finding]) -> [String] {
        var notes: [String] = []
        if let baseline {
            for index in findings.indices where baseline.findings.contains(findings[index].id) {
                findings[index].muteReason = "already in the baseline \(baseline.file)"
            }
        }
        for mute in mutes {
            let matching = findings.indices.filter { findings[$0].matches(mute) }
            if let reason = reasonToIgnore(mute, matchCount: matching.count) {
                if !matching.isEmpty { notes.append(reason) }
                continue
            }
            for index in matching { findings[index].muteReason = mute.reason }
        }
        return notes
    }

    private func reasonToIgnore(_ mute: RuleMute, matchCount count: Int) -> String? {
        if let until = mute.until, until < today {
            return "the mute for \(mute.rule) expired on \(until)"
        }
        if let most = mute.count, count > most {
            return "the mute for \(mute.rule) no longer applies: \(count) findings exceed its limit of \(most)"
        }
        return nil
    }
}
