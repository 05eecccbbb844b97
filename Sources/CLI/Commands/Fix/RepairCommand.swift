import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import HostAccess
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading
import Rules

/// A command that shows a plan, and runs it with `--apply`.
protocol RepairCommand: ReportCommand {
    var connection: ConnectionFlags { get }
    var containerFlags: ContainerFlags { get }
    var hostFlags: HostFlags { get }
    var ruleFlags: RuleFlags { get }
    var host: Bool { get }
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
        try show(plan, of: examination, for: apply ? .apply : .offer, with: run.scanner)
        if let path { try write(plan, of: examination, to: path) }
        try exit(leaving: plan, of: examination)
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

    private func show(
        _ plan: RepairPlan,
        of examination: Examination,
        for purpose: PlanText.Purpose,
        with scanner: ExaminationRun
    ) throws {
        let options = scanner.access.commandLine.allOptions + scanner.access.commandLine.scopeOptions
        try show(plan, of: examination, for: purpose, rules: scanner.book.rules, options: options)
    }

    func show(
        _ plan: RepairPlan,
        of examination: Examination,
        for purpose: PlanText.Purpose,
        rules: [Rule],
        options: [String] = []
    ) throws {
        if flags.format == .json, isPlainDryRun { return Output.result(try SavedPlan(plan, of: examination).json()) }
        if let maintenance = plan.maintenance, plan.isEmpty {
            return Output.result(
                maintenance.result(in: examination, style: ReportWriter(flags: flags).style, hasChanged: false)
            )
        }
        let planText = PlanText(
            plan,
            of: examination,
            style: ReportWriter(flags: flags).style,
            for: purpose,
            rules: rules,
            options: options
        )
        Output.result(planText.text)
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

    func access(_ targets: [String]) async throws -> ClusterAccess {
        var access = try connection.access(targets)
        _ = try await containerFlags.configure(&access, named: try connection.endpoints(targets))
        try hostFlags.configure(&access)
        access.commandLine.scopeOptions = ruleFlags.arguments + (host ? [] : ["--no-host"])
        return access
    }

    /// The nodes that the arguments or the options select; nil if the command line names none.
    func namedSeeds(_ targets: [String], access: ClusterAccess) throws -> [Endpoint]? {
        let named = try connection.endpoints(targets)
        return named.isEmpty ? access.containers?.seeds : named
    }
}

extension RepairPlan {
    /// Whether the plan has nothing to run and the verdict is `incomplete`, so that `fix` exits as `scan` does.
    func leavesIncomplete(_ examination: Examination) -> Bool {
        steps.isEmpty && next == nil && examination.diagnosis.verdict == .incomplete
    }
}
