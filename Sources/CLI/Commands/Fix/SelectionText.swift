import Diagnosis
import Localization
import RepairPlanning
import Reports
import RuleFormat
import Rules

/// Explains why the plan for `--only` has no steps.
struct SelectionText {
    private let rule: String
    private let hasAdvice: Bool
    private let diagnosis: Diagnosis
    private let style: TerminalStyle

    /// More findings than this are counted, not quoted.
    private static let maxQuoted = 3

    /// Returns nil if the plan has steps, or is not limited to a rule.
    init?(_ plan: RepairPlan, for diagnosis: Diagnosis, style: TerminalStyle) {
        guard let selection = plan.selection, plan.steps.isEmpty else { return nil }
        rule = selection.rule
        hasAdvice = !plan.advice.isEmpty
        self.diagnosis = diagnosis
        self.style = style
    }

    private var findings: [Finding] { diagnosis.unmutedFindings.filter { $0.rule.id == rule } }

    /// The findings of the rule, if there are any, and the reason.
    var text: String {
        let findings = findings
        guard let first = findings.first else { return paragraph(reasonForNoFinding) }
        let quoted = findings.prefix(Self.maxQuoted).map { $0.summary(style) }.joined()
        let omitted = findings.count - Self.maxQuoted
        let rest = omitted > 0 ? "  \(style.language.moreLikeIt(omitted))\n" : ""
        return quoted + rest + "\n" + paragraph(reasonForNoSteps(for: first))
    }

    /// Where to read on, for a plan that has neither advice nor a next step of its own.
    ///
    /// - Parameter arguments: the targets and options, quoted for a shell.
    func nextStep(arguments: [String]) -> NextStep {
        guard diagnosis.problems.allSatisfy(\.isAdvisory) else {
            let scan = (["rcdoctor", "scan"] + arguments + ["-v"]).joined(separator: " ")
            return NextStep(style.localized("Read all findings and their advice:"), command: scan)
        }
        return NextStep(style.localized("Read what the rule reports:"), command: "rcdoctor explain \(rule)")
    }

    private var reasonForNoFinding: String {
        // An ignored rule has no outcome.
        guard let outcome = diagnosis.outcomes.first(where: { $0.rule.id == rule }) else {
            return style.localized("The rule \(rule) is ignored. To repair its findings, stop ignoring the rule.")
        }
        if diagnosis.findings.contains(where: { $0.rule.id == rule }) {
            return style.localized(
                "The findings of \(rule) are muted or in the baseline. To repair them, remove that exception."
            )
        }
        return switch outcome.status {
        case .notEvaluated(let reason), .broken(let reason):
            style.localized("The rule \(rule) was not evaluated: \(reason)")
        case .clean, .fired: style.localized("The rule \(rule) has no finding, so there is nothing to repair.")
        }
    }

    private func reasonForNoSteps(for finding: Finding) -> String {
        let cause = diagnosis.rootCause(of: finding).rule.id
        if !hasAdvice, cause != rule {
            return style.localized("This finding is a consequence of \(cause). Resolve that problem first.")
        }
        let hasOnlyAdvice = finding.rule.fixes.allSatisfy { if case .advice = $0 { true } else { false } }
        return hasOnlyAdvice
            ? style.localized("rcdoctor has no automatic repair for this finding.")
            : style.localized("The repair of this finding has no step that can run now.")
    }

    private func paragraph(_ text: String) -> String { TerminalText.paragraph(text, indent: 0, width: style.width) }
}
