import ArgumentParser
import Examination
import Foundation
import Repair
import Reports
import RuleFormat
import Rules

/// `fix` for config files of stopped nodes: plan, edits with backups, and a rescan.
struct FileFixRun {
    let flags: ReportFlags
    let book: RuleBook
    let targets: FileTargets

    func run(apply: Bool, only: String?, confirmation: PlanConfirmation) async throws {
        let examination = try await examine()
        let plan = RepairPlanner.plan(examination).chosen(only)
        Output.result(text(plan, examination.targets, isOffer: !apply))
        guard apply, !plan.steps.isEmpty else {
            if !plan.isEmpty { throw ExitCode(ExitStatus.findings.rawValue) }
            return
        }
        let edits = plan.steps.compactMap(\.edit)
        if plan.risk == .destructive {
            try confirmation.ask(plan.steps, target: nil)
        } else {
            try confirmation.ask("\(Formatter.plural(Int64(Set(edits.map(\.file)).count), "file")) will be changed.")
        }
        Output.outliveReader()
        let folder = try RepairSession.stateFolder()
        let lock = try RepairSession.prepared {
            try MachineLock.take(cluster: ["files"], in: folder.appending(path: "locks"))
        }
        let journal = try RepairSession.prepared {
            try Journal(in: folder.appending(path: "journals"), targets: examination.targets, tool: Version.text)
        }
        defer {
            Output.result("\n  journal    \(journal.path)\n  undo       rcdoctor fix --undo \(journal.path)\n\n")
        }
        try RepairSession.prepared {
            try FileRepair(journal: journal).run(edits) { number, step, backup in
                Output.result(
                    TerminalText.clean("  \(number)  \(step.file)   \(step.words)\n       backup \(backup)\n")
                )
            }
        }
        _ = consume lock
        let after = try await examine()
        let left = RepairPlanner.plan(after).chosen(nil)
        if !left.isEmpty {
            Output.result("\n" + text(left, after.targets, isOffer: false))
            throw ExitCode(ExitStatus.findings.rawValue)
        }
        Output.result("\n  No edits are left. The nodes read the files at their next start.\n")
    }

    private func examine() async throws -> Examination {
        try await ExaminationRun.examine(targets.sources(), book)
    }

    private func text(_ plan: RepairPlan, _ targets: [String], isOffer: Bool) -> String {
        let name = targets.joined(separator: " ")
        guard !plan.isEmpty else { return "Nothing to repair in \(name).\n" }
        let style = ReportWriter(flags: flags).style
        var text = "Plan for \(name).\(isOffer ? " Nothing has been changed." : "")\n"
        var rule = ""
        for (index, planned) in plan.steps.enumerated() {
            guard let step = planned.edit else { continue }
            if step.rule != rule { text += "\n  \(step.rule)\n" }
            rule = step.rule
            let number = "\(index + 1)"
            text += TerminalText.clean(
                "    \(number)\(String(repeating: " ", count: max(1, 6 - number.count)))\(step.words)\n"
            )
            // The edit itself overwrites nothing; the next start may.
            let warning =
                planned.risk == .destructive
                ? planned.copies?.replacing(" rcdoctor saves it first.", with: " Copy it first.") : nil
            for (label, words) in [("in", step.file), ("why", step.title)] + (warning.map { [("data", $0)] } ?? []) {
                text += TerminalText.entry(label, words, indent: 10, column: 6, width: style.width)
            }
        }
        if !plan.advice.isEmpty { text += "\n  not automatic\n" }
        for advice in plan.advice {
            text += "    \(advice.rule)\n"
            text += TerminalText.entry("", advice.text, indent: 6, column: 0, width: style.width)
        }
        guard !plan.steps.isEmpty else { return text }
        let files = Formatter.plural(Int64(Set(plan.steps.map(\.edit?.file)).count), "file")
        return text
            + "\n  \(Formatter.plural(Int64(plan.steps.count), "edit")) in \(files), each with a backup beside it\n"
            + (isOffer ? "  run it:  rcdoctor fix \(name) --apply\n" : "\n")
    }
}
