import Diagnosis
import Localization
import RuleFormat
import UserText

/// A compact, unwrapped report for grep and status bars: the counts, one line per root cause, and the verdict.
package struct BriefReport {
    private let report: Report
    private let style: TerminalStyle

    package init(_ report: Report, style: TerminalStyle) {
        self.report = report
        var unwrapped = style
        unwrapped.width = .max
        self.style = unwrapped
    }

    package var text: String {
        let head = TerminalHead(report: report, style: style, verbose: false)
        let problems = report.diagnosis.problems
        let muted = report.diagnosis.mutedCount > 0 ? "   " + style.language.muted(report.diagnosis.mutedCount) : ""
        let counts = problems.isEmpty ? head.line : "\(head.subject)   \(report.counts(style))"
        return counts + muted + "\n" + problems.map(lines).joined() + answers + head.headline + nextStep
    }

    private var answers: String {
        let parts = AnswerText.all(of: report, in: style.language).map { "\($0.question) \($0.value)" }
        return parts.isEmpty ? "" : parts.joined(separator: "   ") + "\n"
    }

    private var nextStep: String {
        let advice = NextStep(style.localized("Run the command again without --brief to see the advice."))
        let step =
            report.requiredStep(in: style.language) ?? report.dryRunStep(in: style.language)
            ?? (report.diagnosis.problems.isEmpty ? nil : advice)
        return String(step?.text(style, labels: report.labels).dropFirst() ?? "")
    }

    private func lines(_ problem: Problem) -> String {
        problem.findings.enumerated().map { index, finding in
            let message = TerminalText.shortened(finding.message.printable)
            let consequences = problem.consequences.count
            let tail = index == 0 && consequences > 0 ? "   (\(style.language.consequences(consequences)))" : ""
            return "\(style.label(finding.severity)) \(finding.rule.id.printable)  \(message)\(tail)\n"
        }.joined()
    }
}
