import Diagnosis
import Localization
import RuleFormat
import Rules

extension Report {
    /// The problems by severity and their consequences, as `1 critical problem   9 consequences`.
    package func counts(_ style: TerminalStyle) -> String { TerminalTotals(report: self, style: style).verdict }
}

/// The counts: problems by severity, and rule results.
struct TerminalTotals {
    let report: Report
    let style: TerminalStyle

    private var diagnosis: Diagnosis { report.diagnosis }

    /// `1 critical problem  2 warnings   9 consequences`.
    var verdict: String {
        let counts = Severity.allCases.reversed().compactMap { severity -> String? in
            let count = diagnosis.count(severity)
            return count == 0 ? nil : problems(count, severity: severity)
        }
        let consequences = diagnosis.unmutedFindings.filter { $0.causedBy != nil }
        let tail = consequences.isEmpty ? "" : "   " + style.language.consequences(consequences.count)
        return counts.joined(separator: "  ") + tail
    }

    /// `207 rules: 199 clean, 3 fired, 5 not evaluated`.
    var rules: String {
        let clean = diagnosis.outcomes.count { if case .clean = $0.status { true } else { false } }
        let fired = diagnosis.outcomes.count { !$0.rows.isEmpty }
        let broken = diagnosis.outcomes.count { if case .broken = $0.status { true } else { false } }
        let skipped = diagnosis.outcomes.count - clean - fired - broken
        return style.language.outcomes(
            diagnosis.outcomes.count,
            clean: clean,
            fired: fired > 0 ? fired : nil,
            skipped: skipped > 0 ? skipped : nil,
            broken: broken > 0 ? broken : nil
        )
    }

    private func problems(_ count: Int, severity: Severity) -> String {
        let text =
            switch severity {
            case .critical: style.language.localized("\(count, "critical problem")")
            case .error: style.language.localized("\(count, "error")")
            case .warning: style.language.localized("\(count, "warning")")
            case .notice: style.language.localized("\(count, "notice")")
            }
        return style.painted(text, as: severity)
    }

}
