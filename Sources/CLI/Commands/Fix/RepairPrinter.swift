import Diagnosis
import Examination
import Localization
import RepairPlanning
import Reports
import RuleLoading
import Rules

/// Prints the plans and the advice of a repair, in the operator's language and in the style of the terminal.
struct RepairPrinter {
    let flags: ReportFlags
    let book: RuleBook

    var language: Language { flags.languageFlags.language }
    var style: TerminalStyle { ReportWriter(flags: flags).style }

    func text(of plan: RepairPlan, in examination: Examination, for purpose: PlanText.Purpose) -> PlanText {
        PlanText(plan, of: examination, style: style, for: purpose, rules: book.rules)
    }

    func announceFurtherRound() { Output.result(language.localized("\n  Steps for remaining or new problems:\n\n")) }

    /// Prints what the operator should do next.
    func show(_ step: NextStep, labels: NodeLabels) { Output.result(step.text(style, labels: labels)) }

    /// Prints advice that is not the next step; it goes to standard error if standard output has another format.
    func remind(of step: NextStep, labels: NodeLabels) {
        let text = TerminalText.paragraph(labels.applied(to: step.advice).text, indent: 0, width: style.width)
        if flags.format == .terminal {
            Output.result(text + "\n")
        } else {
            Output.error(text)
        }
    }
}
