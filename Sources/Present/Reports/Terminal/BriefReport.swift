import Diagnosis
import RuleFormat
import Rules

/// A compact report for grep and status bars: the verdict, then one unwrapped line per root-cause finding.
package struct BriefReport {
    private let report: Report
    private let style: TerminalStyle

    package init(_ report: Report, style: TerminalStyle) {
        self.report = report
        self.style = style
    }

    package var text: String {
        let head = TerminalHead(report: report, style: style, verbose: false)
        let totals = TerminalTotals(report: report, style: style)
        let problems = report.diagnosis.problems
        let muted = report.diagnosis.mutedCount > 0 ? "   " + style.language.muted(report.diagnosis.mutedCount) : ""
        guard !problems.isEmpty else { return head.line + muted + "\n" + totals.text }
        return "\(head.subject)   \(totals.verdict)   \(totals.rules)\(muted)\n" + problems.map(lines).joined()
    }

    private func lines(_ problem: Problem) -> String {
        problem.findings.enumerated().map { index, finding in
            let message = TerminalText.shortened(TerminalText.clean(finding.message.replacing("\n", with: " ")))
            let consequences = problem.consequences.count
            let tail = index == 0 && consequences > 0 ? "   (\(style.language.consequences(consequences)))" : ""
            return "\(style.label(finding.severity)) \(TerminalText.clean(finding.rule.id))  \(message)\(tail)\n"
        }.joined()
    }
}
