import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Facts
import Localization
import Platform
import RepairExecution
import RepairPlanning
import RuleFormat
import RuleLoading
import Samples

/// A command that shows a plan, and runs it with `--apply`.
protocol RepairCommand: ReportCommand, ClusterFlags {
    var ruleFlags: RuleFlags { get }
    var apply: Bool { get }
    /// Whether the plan is the only output, so that `--json` applies to it.
    var isPlainDryRun: Bool { get }
}

extension RepairCommand {
    var isPlainDryRun: Bool { !apply }

    /// Shows the plan for a running cluster, saves it if there is a path, and runs it with `--apply`.
    func offer(_ plan: RepairPlan, of examination: Examination, to run: ApplyRun, savingTo path: String? = nil)
        async throws
    {
        try SnapshotWriter.remember(examination, planned: plan)
        var run = run
        // The seeds may differ from the given targets, if those are down.
        let seeds = try examination.targets.map { try Target($0).endpoint }
        if apply, !plan.steps.isEmpty || plan.maintenance != nil || run.continuesJournal {
            return try await run.showAndApply(plan, in: examination, seeds: seeds)
        }
        if !apply, !examination.unmetComparisonNeeds.isEmpty { announceComparison(in: examination) }
        try show(plan, of: examination, for: apply ? .apply : .offer, rules: run.scanner.book.rules)
        if let path { try write(plan, of: examination, to: path) }
        try exit(leaving: plan, of: examination)
    }

    private func announceComparison(in examination: Examination) {
        let style = ReportWriter(flags: flags).style
        let step = ComparisonStep(examination.unmetComparisonNeeds, labels: examination.diagnosis.labels, style: style)
        if flags.format == .json { Output.error(step.announcement) } else { Output.result(step.announcement) }
    }

    private func write(_ plan: RepairPlan, of examination: Examination, to path: String) throws {
        try ReportFile.requireReplaceable(path)
        do {
            try SavedPlan(plan, of: examination).write(to: path)
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
        let lead = Language.current.localized("written to \(path). To apply:")
        let arguments = ["--plan", ShellWord.quoted(path), "--apply"]
        Output.result("  \(lead)  \(examination.sample.commandLine.command("fix", arguments: arguments))\n")
    }

    func show(_ plan: RepairPlan, of examination: Examination, for purpose: PlanText.Purpose, rules: [Rule]) throws {
        if flags.format == .json, isPlainDryRun { return Output.result(try SavedPlan(plan, of: examination).json()) }
        if examination.snapshot != nil {
            let time = SnapshotMetadata.readableTime(examination.started)
            Output.result(flags.languageFlags.language.localized("The snapshot was taken on \(time).\n"))
        }
        if let maintenance = plan.maintenance, plan.isEmpty {
            return Output.result(
                maintenance.result(
                    in: examination,
                    style: ReportWriter(flags: flags).style,
                    hasChanged: false,
                    isDryRun: true
                )
            )
        }
        let style = ReportWriter(flags: flags).style
        Output.result(PlanText(plan, of: examination, style: style, for: purpose, rules: rules).text)
    }

    /// Throws the exit status of a run that executed no step; with `--apply` it is that of a scan, as after a repair.
    func exit(leaving plan: RepairPlan, of examination: Examination) throws {
        if plan.maintenance == nil, examination.needsRestore { throw ExitCode(ExitStatus.findings.rawValue) }
        if plan.isEmpty {
            if plan.maintenance == nil, !examination.diagnosis.isComplete {
                throw ExitCode(ExitStatus.incomplete.rawValue)
            }
        } else if plan.selection == nil, apply || plan.hasOnlyChoices || plan.leavesIncomplete(examination) {
            try ReportWriter(flags: flags).exit(examination.diagnosis)
            if examination.unmetGoal != nil { throw ExitCode(ExitStatus.findings.rawValue) }
        } else {
            throw ExitCode(ExitStatus.findings.rawValue)
        }
    }
}

extension RepairPlan {
    /// Whether the plan has nothing to run and the verdict is `incomplete`, so that `fix` exits as `scan` does.
    func leavesIncomplete(_ examination: Examination) -> Bool {
        steps.isEmpty && next == nil && examination.diagnosis.verdict == .incomplete
    }
}
