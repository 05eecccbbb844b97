import ClusterModel
import Diagnosis
import Examination
import Gate
import Localization
import RepairPlanning
import Reports
import RuleFormat
import Rules
import Samples
import UserText

/// Formats a repair plan for the terminal: each step's command, node, reason, risk and undo.
struct PlanText {
    enum Purpose {
        /// The plan is only displayed, with the command that applies it.
        case offer
        case apply
        /// What could have been done when a snapshot was taken.
        case snapshot
    }

    private let plan: RepairPlan
    /// Whether there is nothing to repair, within the selection if there is one.
    private let isEmpty: Bool
    private let selectionText: SelectionText?
    private let targets: [String]
    private let diagnosis: Diagnosis
    private let style: TerminalStyle
    private let purpose: Purpose
    private let rules: [String: Rule]
    /// The arguments with which `scan` examines the same targets.
    private let scanArguments: [String]
    private let rewritesUnreadFiles: Bool
    /// What a rebalance does to each master; empty for other plans.
    private let balance: String

    /// The rules are in the reader's language.
    init(_ plan: RepairPlan, of examination: Examination, style: TerminalStyle, for purpose: Purpose, rules: [Rule]) {
        scanArguments = examination.arguments(of: "scan") + examination.sample.commandLine.scopeOptions
        self.rules = Dictionary(rules.map { ($0.id, $0) }) { first, _ in first }
        self.purpose = purpose
        rewritesUnreadFiles = examination.sample.commandLine.rewritesUnreadFiles
        diagnosis = examination.diagnosis
        selectionText = SelectionText(plan, for: examination.diagnosis, style: style)
        let movesSlots = plan.steps.contains { $0.move?.kind == .slots }
        balance = (movesSlots ? BalanceText(after: plan.steps, in: examination, style: style)?.text : nil) ?? ""
        var plan = plan
        // The final scan of a repair prints its own next step.
        if purpose == .snapshot || purpose == .apply && !plan.steps.isEmpty {
            plan.next = nil
        } else if plan.next == nil, !plan.steps.isEmpty {
            plan.next = NextStep(
                applying: plan,
                command: examination.command(applying: plan),
                in: style.language
            )
        } else if plan.selection != nil {
            let pointer = plan.advice.isEmpty ? selectionText?.nextStep(arguments: scanArguments) : nil
            plan.next = RepairPlanner.plan(examination).next ?? pointer
        }
        isEmpty = plan.steps.isEmpty && plan.advice.isEmpty && (plan.next == nil || plan.selection != nil)
        if let next = plan.next { plan.advice.removeAll { next.includes($0.steps) } }
        self.plan = plan
        targets = examination.targets
        self.style = style
    }

    private var labels: NodeLabels { diagnosis.labels }

    var text: String {
        let name = labels[targets].joined(separator: " ")
        if let selectionText { return selectionText.text + steps + next }
        guard !isEmpty else { return style.localized("Nothing to repair at \(name).\n") + optionalRepairs + next }
        return Self.title(name, isUnchanged: purpose != .apply, style: style) + errors + steps + next
    }

    /// The notices that have a repair, which only `--only` selects.
    private var optionalRepairs: String {
        guard !plan.noticesWithRepair.isEmpty else { return "" }
        let rules = style.language.list(plan.noticesWithRepair)
        let hint = style.localized(
            "Notices are repaired only on request. To see the plan for one, add --only and its rule: \(rules)"
        )
        return TerminalText.paragraph(hint, indent: 0, width: style.width)
    }

    static func title(_ name: String, isUnchanged: Bool, style: TerminalStyle) -> String {
        let title = style.localized("Plan for \(name).")
        let note = isUnchanged ? style.localized("Dry run: nothing has been changed.") : ""
        let line = title + (isUnchanged ? style.localized(" ") : "") + note
        guard TerminalText.paragraph(line, indent: 0, width: style.width) != line + "\n" else { return line + "\n" }
        return TerminalText.paragraph(title, indent: 0, width: style.width) + (isUnchanged ? note + "\n" : "")
    }

    /// The plan without its title and its next step.
    ///
    /// The manual steps come first, so that the steps to confirm are still on the screen at the prompt.
    var steps: String {
        var text = plan.advice.isEmpty ? "" : "\n" + advice
        var previous: StepGroup?
        for group in StepGroup.group(plan.steps) {
            if group.first.origin != previous?.first.origin {
                let rule = group.first.origin.label
                text += plan.maintenance == nil ? "\n  \(rule)\n" + reason(rule) : "\n"
                previous = nil
            }
            text += block(group, repeatsNodes: group.nodes.count > 1 && group.nodes == previous?.nodes)
            previous = group
        }
        return text + balance + totals
    }

    /// The errors, if there are no steps: with `--ssh`, this run may have found a root cause that no scan has shown.
    private var errors: String {
        guard plan.steps.isEmpty, plan.next != nil, plan.selection == nil else { return "" }
        return diagnosis.errorSummary(style)
    }

    private var next: String {
        guard isEmpty || plan.steps.isEmpty && plan.next == nil && plan.maintenance == nil else {
            return plan.next?.text(style, labels: labels) ?? ""
        }
        return Self.gaps(
            in: diagnosis,
            arguments: scanArguments,
            next: plan.next,
            style: style
        )
    }

    /// A note if the examination was incomplete, and the same next step as in a scan.
    ///
    /// - Parameters:
    ///   - arguments: the targets and options, quoted for a shell.
    ///   - next: replaces the step that would complete the result.
    static func gaps(in diagnosis: Diagnosis, arguments: [String], next: NextStep? = nil, style: TerminalStyle)
        -> String
    {
        let step = next ?? CompletionStep(for: diagnosis, arguments: arguments, language: style.language).step
        let scan = arguments.joined(separator: " ")
        let note = style.localized("Not everything could be examined. For details:  rcdoctor scan \(scan)\n")
        return (diagnosis.isComplete ? "" : note) + (step?.text(style, labels: diagnosis.labels) ?? "")
    }

    /// The section on problems that need manual action.
    var advice: String { Self.advice(plan, for: diagnosis, style: style) }

    static func advice(_ plan: RepairPlan, for diagnosis: Diagnosis? = nil, style: TerminalStyle) -> String {
        var text = style.localized("  manual steps\n")
        for rule in plan.advice.map(\.rule).withoutDuplicates {
            let advice = plan.advice.filter { $0.rule == rule }.map(\.steps)
            let findings = diagnosis?.findings.filter { $0.rule.id == rule } ?? []
            let labels = diagnosis?.labels.forAdvice(on: findings) ?? NodeLabels()
            text += "    \(rule)\n"
            for steps in advice.merged(in: style.language, keepsAll: true) {
                text += TerminalText.paragraph(labels.applied(to: steps).text, indent: 7, width: style.width)
            }
        }
        return text
    }

    private func block(_ group: StepGroup, repeatsNodes: Bool) -> String {
        let step = group.first
        let numbers = group.count == 1 ? "\(group.number)" : "\(group.number)-\(group.number + group.count - 1)"
        let nodes = repeatsNodes ? style.localized("the same nodes") : labels[group.nodes].joined(separator: ", ")
        var lines = [(label: style.localized("on"), text: nodes)]
        let isMerged = group.addresses.count > 1
        if isMerged {
            lines.append((style.localized("meet"), group.addresses.joined(separator: ", ")))
        } else if procedureTitle(of: step.origin.label) == nil {
            lines.append((style.localized("why"), labels.applied(to: step.title)))
        }
        for note in group.notes { lines.append((style.localized("note\(hint: "label")"), labels.applied(to: note))) }
        if step.impact.mayChangeFileMode, step.action.rewritesFile, !rewritesUnreadFiles {
            let note = style.localized(
                """
                the file may become readable by other users, so this step needs your separate consent \
                (--rewrite-unread-files)
                """
            )
            lines.append((style.localized("note\(hint: "label")"), note))
        } else if step.impact.mayChangeFileMode {
            let note = style.localized("the mode of the rewritten file may change, and make it readable by other users")
            lines.append((style.localized("note\(hint: "label")"), note))
        }
        if let file = step.customRuleFile {
            lines.append((style.localized("from\(hint: "source")"), style.localized("the custom rule \(file)")))
        }
        let backedUp = step.impact.backedUpNodes.joined(separator: ", ")
        let saves = backedUp.isEmpty ? nil : style.localized("rcdoctor backs up \(backedUp) before this step.")
        let data = [step.impact.dataAtRisk, saves].compactMap(\.self).joined(separator: " ")
        if !data.isEmpty { lines.append((style.localized("data"), labels.applied(to: data))) }
        for pause in group.pauses {
            let text = style.localized(
                """
                Writes to \(labels[pause.node]) are paused for at most \(pause.limitText). The step fails if it does \
                not finish within that time.
                """
            )
            lines.append((style.localized("note\(hint: "label")"), text))
        }
        if let undo = undoText(of: step) { lines.append((style.localized("undo"), undo)) }
        let command = isMerged ? "CLUSTER MEET HOST PORT" : StepText.command(step, labels: labels)
        let pad = String(repeating: " ", count: max(1, 6 - numbers.count))
        let head = "    \(numbers)\(pad)\(command)   \(risk(step.risk))\n"
        return head
            + lines.map {
                TerminalText.entry($0.label, text: $0.text.printable, indent: 10, column: 6, width: style.width)
            }
            .joined()
    }

    private func undoText(of step: RepairStep) -> String? {
        guard let undo = step.undo, plan.maintenance?.isUndo != true else { return nil }
        if undo.runsLast { return style.localized("restore the old values, then rewrite the file") }
        var text = StepText.shortened(undo.action.argv)
        if undo.action == step.action, let nodes = undo.nodes {
            text = style.localized("the same command on \(style.language.names(labels[nodes]))")
        }
        let byHand = style.localized(" (run manually, because the journal stores no passwords)")
        return undo.action.argv.needsPassword ? text + byHand : text
    }

    /// The translated purpose of a procedure, shown once in place of its English step titles.
    private func reason(_ rule: String) -> String {
        guard let title = procedureTitle(of: rule) else { return "" }
        return TerminalText.entry(style.localized("why"), text: title, indent: 4, column: 6, width: style.width)
    }

    /// The title of the rule's procedure, where it is translated.
    private func procedureTitle(of rule: String) -> String? {
        guard style.language != .english else { return nil }
        return rules[rule]?.fixes.lazy.compactMap { fix -> String? in
            if case .procedure(_, let title, _) = fix { title } else { nil }
        }.first
    }

    private var totals: String {
        guard !plan.steps.isEmpty else { return "" }
        let nodes = Set(plan.steps.map(\.node)).count
        let present = Set(plan.steps.map(\.risk)).sorted()
        let risks = present.map { risk in "\(plan.steps.count { $0.risk == risk }) \(self.risk(risk))" }
        let total = style.localized("\(plan.steps.count, "step") on \(nodes, "node"): \(style.language.list(risks))")
        let run =
            switch purpose {
            case .apply: "\n"
            case .offer: confirmation
            case .snapshot:
                style.localized("  this is a snapshot. To repair the cluster:  rcdoctor fix HOST:PORT --apply\n")
            }
        return "\n  \(total)\n" + run
    }

    /// The `--confirm` hint for scripts; empty unless the plan is destructive.
    private var confirmation: String {
        guard plan.risk == .destructive else { return "" }
        let word = ConfirmationRequest(for: plan.steps, target: targets.first).word
        return style.localized("  in a script, add:  --confirm \(word)\n")
    }

    private func risk(_ risk: Risk) -> String { style.language.name(of: risk) }
}
