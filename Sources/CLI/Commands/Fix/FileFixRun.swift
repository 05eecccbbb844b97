import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Gate
import Localization
import RepairExecution
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading
import UserText

/// `fix` for config files of stopped nodes: plan, edits with backups, and a rescan.
struct FileFixRun {
    let flags: ReportFlags
    let book: RuleBook
    let targets: FileTargets

    private var language: Language { flags.languageFlags.language }

    func run(apply: Bool, only: Selection?, confirmation: ConfirmationPolicy) async throws {
        let examination = try await examine()
        let plan = RepairPlanner.plan(examination, only: only)
        try SnapshotWriter.remember(examination, planned: plan)
        if flags.format == .json, !apply {
            Output.result(try SavedPlan(plan, of: examination).json())
        } else {
            Output.result(text(plan, of: examination, isOffer: !apply))
        }
        guard apply, !plan.steps.isEmpty else {
            if flags.format != .json { Output.result(gaps(of: examination)) }
            return try exit(leaving: plan, of: examination)
        }
        let edits = plan.steps.compactMap(\.edit)
        let files = language.localized("\(Set(edits.map(\.file)).count, "file")")
        let question =
            plan.risk == .destructive ? plan.steps.question() : language.localized("\(files) will be changed.")
        try confirmation.decision(onEditsOf: plan).ask(question)
        Output.ignoreBrokenPipe()
        let directory = try RepairSession.stateDirectory()
        let lock = try RepairSession.mappingErrors {
            try LocalLock.acquire(cluster: ["files"], in: directory.appending(path: "locks"))
        }
        let journal = try RepairSession.mappingErrors {
            try Journal(in: directory.appending(path: "journals"), targets: examination.targets, tool: Version.text)
        }
        defer {
            Output.result(
                StepText.journal(
                    journal.path,
                    undo: RepairRequest().command("--undo", journal: journal.path)
                )
            )
        }
        let saved = language.localized("backup")
        try RepairSession.mappingErrors {
            try FileRepair(journal: journal).run(edits) { number, step, backup in
                Output.line("  \(number)  \(step.file)   \(step.summary)".printable)
                Output.line("       \(saved) \(backup.printable)")
            }
        }
        _ = consume lock
        let after = try await examine()
        let left = RepairPlanner.plan(after)
        if left.isEmpty {
            Output.result(
                language.localized("\n  No edits are left. The changes take effect when the nodes next start.\n")
            )
        } else {
            Output.result("\n" + text(left, of: after, isOffer: false))
        }
        Output.result(left.steps.isEmpty ? gaps(of: after) : offer(of: left, for: after.targets))
        try exit(leaving: left, of: after)
    }

    private func exit(leaving plan: RepairPlan, of examination: Examination) throws {
        if plan.leavesIncomplete(examination) { try ReportWriter(flags: flags).exit(examination.diagnosis) }
        if !plan.isEmpty { throw ExitCode(ExitStatus.findings.rawValue) }
    }

    private func gaps(of examination: Examination) -> String {
        let arguments = examination.targets.map(ShellWord.quoted)
        return PlanText.gaps(in: examination.diagnosis, arguments: arguments, style: ReportWriter(flags: flags).style)
    }

    private func examine() async throws -> Examination {
        try await ExaminationRun.examine(targets.sources(), with: book)
    }

    private func text(_ plan: RepairPlan, of examination: Examination, isOffer: Bool) -> String {
        let targets = examination.targets
        let name = targets.joined(separator: " ")
        let style = ReportWriter(flags: flags).style
        if let selection = SelectionText(plan, for: examination.diagnosis, style: style) {
            guard plan.advice.isEmpty else { return selection.text + "\n" + PlanText.advice(plan, style: style) }
            let next = selection.nextStep(arguments: targets.map(ShellWord.quoted))
            return selection.text + next.text(style, labels: examination.diagnosis.labels)
        }
        guard !plan.isEmpty else { return language.localized("Nothing to repair in \(name).\n") }
        var text = PlanText.title(name, isUnchanged: isOffer, style: style)
        if !plan.advice.isEmpty { text += "\n" + PlanText.advice(plan, style: style) }
        var rule = ""
        for (index, planned) in plan.steps.enumerated() {
            guard let step = planned.edit else { continue }
            if step.rule != rule { text += "\n  \(step.rule)\n" }
            rule = step.rule
            let number = "\(index + 1)"
            text += "    \(number)\(String(repeating: " ", count: max(1, 6 - number.count)))\(step.summary.printable)\n"
            // The edit itself overwrites nothing; the next start may.
            let warning =
                planned.risk == .destructive
                ? planned.impact.dataAtRisk.map { $0 + language.localized(" Make a backup first.") }
                : nil
            var lines = [(language.localized("in"), step.file), (language.localized("why"), step.title)]
            if let file = planned.customRuleFile {
                lines.append(
                    (language.localized("from\(hint: "source")"), language.localized("the custom rule \(file)"))
                )
            }
            for (label, detail) in lines + (warning.map { [(language.localized("data"), $0)] } ?? []) {
                text += TerminalText.entry(label, text: detail.printable, indent: 10, column: 6, width: style.width)
            }
        }
        guard !plan.steps.isEmpty else { return text }
        let files = language.localized("\(Set(plan.steps.map(\.edit?.file)).count, "file")")
        let edits = language.localized("\(plan.steps.count, "edit")")
        let total = language.localized("\(edits) in \(files). Each file is backed up in its directory.")
        return text + "\n  \(total)\n" + (isOffer ? offer(of: plan, for: targets) : "\n")
    }

    private func offer(of plan: RepairPlan, for targets: [String]) -> String {
        "  \(language.localized("to apply:"))  \(plan.applyCommand(for: targets))\n"
    }
}
