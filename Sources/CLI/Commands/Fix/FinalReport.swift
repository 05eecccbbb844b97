import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Gate
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
import RuleFormat
import Rules

/// Reports the state of the cluster after the last step of a request, and decides the exit status.
struct FinalReport {
    /// The last plan of the request.
    let plan: RepairPlan
    /// Nil if the request has reached its goal.
    let unmetGoal: UnmetGoal?
    /// The steps of all plans that have run.
    let confirmedSteps: [RepairStep]
    /// The nodes whose files were not rewritten, for lack of consent.
    let unsavedNodes: [NodeName]
    let shortfalls: [Shortfall]
    let journal: Journal?
    /// See `Examination.manualBackup`.
    let manualBackup: NextStep?
    let scope: RepairScope
    let access: ClusterAccess
    let printer: RepairPrinter

    private var language: Language { printer.language }
    private var isForTerminal: Bool { printer.flags.format == .terminal }

    /// Records a reached goal in the journal, and prints the report; throws any exit status other than 0.
    func write(_ examination: Examination) async throws {
        var examination = examination
        if unmetGoal == nil, unsavedNodes.isEmpty, let journal {
            try RepairSession.mappingErrors(journal.markAsAchieved)
            RepairHistory().add(to: &examination)
        }
        if let maintenance = plan.maintenance {
            try await writeResult(of: maintenance, in: examination)
        } else {
            try await writeResultOfRepair(in: examination)
        }
    }

    /// The unmet goal, unless that is only a rewrite which ``savingStep(in:)`` explains.
    private var otherUnmetGoal: UnmetGoal? {
        guard case .stepLeft(let step) = unmetGoal, step.action.rewritesFile, unsavedNodes.contains(step.node) else {
            return unmetGoal
        }
        return nil
    }

    /// How to save the changes that are only in effect on the running servers; nil if there are none.
    private func savingStep(in examination: Examination) -> NextStep? {
        guard !unsavedNodes.isEmpty, let journal else { return nil }
        return UnreadFiles(of: unsavedNodes, in: examination).saving { option in
            plan.request.command("--resume", journal: journal.path, connection: access.commandLine, options: [option])
        }
    }

    /// How to make up for the shortfalls; nil if there are none.
    private func remedialStep(in examination: Examination) -> NextStep? {
        guard !shortfalls.isEmpty else { return nil }
        let commands = shortfalls.compactMap(\.remedy).flatMap { examination.clientCommands([$0.command], on: $0.node) }
        var lines = shortfalls.map { $0.text(in: language) }
        if !commands.isEmpty { lines.append(language.localized("Remove that obstacle, then run:")) }
        return NextStep((lines + commands.dropLast().map { "  " + $0 }).joined(separator: "\n"), command: commands.last)
    }

    /// Prints the result of a command such as `drain` or `set`; throws if it has not reached its goal.
    ///
    /// Other problems of the cluster must not stop a rolling restart, so they are left to `ok-to-stop`.
    private func writeResult(of maintenance: Maintenance, in examination: Examination) async throws {
        if let unmetGoal = otherUnmetGoal {
            let reason = examination.diagnosis.labels.applied(to: unmetGoal.description)
            throw CommandError(
                .fixFailed,
                localized: "the change is incomplete. \(lines: reason) To finish it, run the command again."
            )
        }
        let saving = savingStep(in: examination) ?? remedialStep(in: examination)
        let labels = examination.diagnosis.labels
        let result =
            maintenance.result(in: examination, style: printer.style, hasChanged: !confirmedSteps.isEmpty, next: saving)
        var writer = ReportWriter(flags: printer.flags)
        if isForTerminal {
            writer.customOutput = { _ in Data(result.utf8) }
        } else if let saving {
            printer.remind(of: saving, labels: labels)
        }
        try await writer.write(examination, with: printer.book)
        if saving != nil { throw ExitCode(ExitStatus.findings.rawValue) }
    }

    /// Records ineffective steps, and prints what remains to be done and the report; throws any exit status but 0.
    private func writeResultOfRepair(in examination: Examination) async throws {
        if let unmetGoal = otherUnmetGoal { Output.error(unmetGoal.description) }
        var examination = examination
        examination.record(examination.ineffectiveSteps(among: confirmedSteps), in: journal)
        let labels = examination.diagnosis.labels

        let backupReview = try await BackupReview(of: [journal].compactMap(\.self), in: &examination, access: access)
        let restoreStep = examination.restoreStep
        if let notice = backupReview.undecidedNotice(in: language) { printer.remind(of: notice, labels: labels) }

        let saving = savingStep(in: examination)
        let remedial = remedialStep(in: examination)
        let followUp = RepairFollowUp(
            pending: [manualBackup, saving, remedial].compactMap(\.self),
            scope: scope,
            in: examination
        )
        if let withheld = followUp.withheld { showWithheldSteps(withheld, in: examination) }
        for reminder in followUp.reminders { printer.remind(of: reminder, labels: labels) }

        var writer = ReportWriter(flags: printer.flags)
        writer.nextStep = followUp.next
        writer.followsRepair = true
        let isHealthy = examination.diagnosis.unmutedFindings.isEmpty && examination.diagnosis.isComplete
        if let restoreStep, isHealthy, isForTerminal {
            let headline = language.localized("The servers are healthy now, but some keys exist only in a backup.\n")
            let text = headline + restoreStep.text(printer.style, labels: labels)
            writer.customOutput = { _ in Data(text.utf8) }
        }
        try await writer.write(examination, with: printer.book)

        // A second run would refuse the withheld destructive steps, so this run exits with the status of that refusal.
        if followUp.withheld?.risk == .destructive { throw ExitCode(ExitStatus.fixFailed.rawValue) }
        let backupNeedsAttention = restoreStep != nil || manualBackup != nil
        let isIncomplete = unmetGoal != nil || saving != nil || remedial != nil
        if backupNeedsAttention || isIncomplete { throw ExitCode(ExitStatus.findings.rawValue) }
        try writer.exit(examination.diagnosis)
        // A stopped member or an open slot may be a mere warning, but the recovery is not complete.
        if examination.unmetGoal != nil { throw ExitCode(ExitStatus.findings.rawValue) }
    }

    private func showWithheldSteps(_ withheld: RepairPlan, in examination: Examination) {
        let lead = language.localized("These steps may lose data, so they require separate confirmation.")
        let steps = printer.text(of: withheld, in: examination, for: .offer).steps
        Output.result("\(lead)\n\(steps)\n")
    }
}

extension BackupReview {
    /// Names the backups that may have lost writes; nil if there is no such backup.
    fileprivate func undecidedNotice(in language: Language) -> NextStep? {
        guard !undecided.isEmpty else { return nil }
        let nodes = language.names(undecided.map(\.node).withoutDuplicates)
        let text = language.localized(
            """
            rcdoctor can't prove that the master has all the data that \(nodes) had. Restore a backup only if you find \
            that data is missing, because a restore also brings back deleted keys. fix --restore counts the keys that \
            differ before it asks for confirmation. Backups:
            """
        )
        let locations = undecided.map { backup in "\n  \(backup.location)" }
        return NextStep(text + locations.joined())
    }
}
