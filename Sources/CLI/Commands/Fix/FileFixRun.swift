import ArgumentParser
import Examination
import Foundation
import Localization
import RepairExecution
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading

/// `fix` for config files of stopped nodes: plan, edits with backups, and a rescan.
struct FileFixRun {
    let flags: ReportFlags
    let book: RuleBook
    let targets: FileTargets

    private var language: Language { flags.words.language }

    func run(apply: Bool, only: Selection?, confirmation: PlanConfirmation) async throws {
        let examination = try await examine()
        let plan = RepairPlanner.plan(examination, only: only)
        try SnapshotWriter.remember(examination, planned: plan)
        Output.result(text(plan, examination.targets, isOffer: !apply))
        guard apply, !plan.steps.isEmpty else {
            if !plan.isEmpty { throw ExitCode(ExitStatus.findings.rawValue) }
            return
        }
        let edits = plan.steps.compactMap(\.edit)
        if plan.risk == .destructive {
            try confirmation.ask(plan.steps, target: nil)
        } else {
            let files = language.count(Set(edits.map(\.file)).count, "file", "个文件")
            try confirmation.ask(language.either("\(files) will be changed.", "将改动 \(files)。"))
        }
        Output.outliveReader()
        let folder = try RepairSession.stateFolder()
        let lock = try RepairSession.prepared {
            try MachineLock.take(cluster: ["files"], in: folder.appending(path: "locks"))
        }
        let journal = try RepairSession.prepared {
            try Journal(in: folder.appending(path: "journals"), targets: examination.targets, tool: Version.text)
        }
        defer { Output.result(StepText.journal(journal.path, isOpen: false)) }
        let saved = language.either("backup", "备份")
        try RepairSession.prepared {
            try FileRepair(journal: journal).run(edits) { number, step, backup in
                Output.result(
                    TerminalText.clean("  \(number)  \(step.file)   \(step.words)\n       \(saved) \(backup)\n")
                )
            }
        }
        _ = consume lock
        let after = try await examine()
        let left = RepairPlanner.plan(after)
        if !left.isEmpty {
            Output.result("\n" + text(left, after.targets, isOffer: false))
            throw ExitCode(ExitStatus.findings.rawValue)
        }
        Output.result(
            language.either(
                "\n  No edits are left. The nodes read the files at their next start.\n",
                "\n  没有剩余的修改。节点将在下次启动时读取这些文件。\n"
            )
        )
    }

    private func examine() async throws -> Examination {
        try await ExaminationRun.examine(targets.sources(), book)
    }

    private func text(_ plan: RepairPlan, _ targets: [String], isOffer: Bool) -> String {
        let name = targets.joined(separator: " ")
        guard !plan.isEmpty else { return language.either("Nothing to repair in \(name).\n", "\(name) 没有需要修复的。\n") }
        let style = ReportWriter(flags: flags).style
        var text = PlanText.title(name, isUnchanged: isOffer, style)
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
                ? planned.copies?.replacing(language.savesCopy, with: language.either(" Copy it first.", "请先复制一份。"))
                : nil
            let lines = [(language.either("in", "文件"), step.file), (language.either("why", "目的"), step.title)]
            for (label, words) in lines + (warning.map { [(language.either("data", "数据"), $0)] } ?? []) {
                text += TerminalText.entry(label, words, indent: 10, column: 6, width: style.width)
            }
        }
        if !plan.advice.isEmpty { text += "\n" + PlanText.advice(plan, style) }
        guard !plan.steps.isEmpty else { return text }
        let files = language.count(Set(plan.steps.map(\.edit?.file)).count, "file", "个文件")
        let edits = language.count(plan.steps.count, "edit", "处修改")
        let total = language.either(
            "\(edits) in \(files), each with a backup beside it",
            "\(files)中共 \(edits)，每个文件旁都会留有备份"
        )
        let offer = "  \(language.either("run it:", "执行： "))  rcdoctor fix \(name) --apply\n"
        return text + "\n  \(total)\n" + (isOffer ? offer : "\n")
    }
}
