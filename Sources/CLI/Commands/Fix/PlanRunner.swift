import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Localization
import Nodes
import Platform
import RepairExecution
import RepairPlanning
import Reports
import Rules
import Synchronization

/// Runs a confirmed plan under the locks, prints its progress, and explains how to continue after a failure.
struct PlanRunner {
    let scanner: ExaminationRun
    let seeds: [Endpoint]
    let options: RepairOptions
    /// What may run after the plan without another prompt.
    let scope: RepairScope
    /// Whether another plan may take the place of this one.
    let mayReplan: Bool
    let printer: RepairPrinter

    struct Result {
        let journal: Journal?
        /// The replicas that a start has found waiting.
        var unlistedReplicas: [Endpoint] = []
        /// The nodes whose files were not rewritten, for lack of consent.
        var unsavedNodes: Set<NodeName> = []
        var shortfalls: [Shortfall] = []
    }

    private var language: Language { printer.language }

    /// Runs the steps; throws the exit status unless all succeed, or the plan has to be made again with more replicas.
    ///
    /// - Parameter earlierJournal: the journal to append to; nil to create one.
    func run(_ plan: RepairPlan, from examination: Examination, continuing earlierJournal: Journal?) async throws
        -> Result
    {
        let directory = try RepairSession.stateDirectory().appending(path: "journals")
        let labels = examination.diagnosis.labels
        let record = RunRecord()
        let leases = LeaseChange(of: plan, in: examination, access: scanner.access)
        let isComplete: Bool
        do {
            isComplete = try await RepairSession(access: scanner.access).withLocks(for: examination) {
                try await leases.requireNoNewLease()
                // The journal is created under the locks, so that a refused run leaves none.
                let journal = try RepairSession.mappingErrors {
                    try RepairHistory().supersede(by: plan.request, except: earlierJournal, in: examination)
                    return try earlierJournal ?? makeJournal(for: plan, of: examination, in: directory)
                }
                record.journal = journal
                try await leases.apply()
                let isComplete = try await runRounds(of: plan, from: examination, journal: journal, record: record)
                if isComplete { try await leases.complete() } else { await leases.abandon() }
                return isComplete
            }
        } catch {
            // Show the journal after any error, so that completed steps can be undone.
            let resume = showJournal(record.journal, in: examination)
            if let resume { printer.show(resume, labels: labels) }
            throw error
        }

        if mayReplan, !record.unlistedReplicas.isEmpty, !InterruptHandler.wasInterrupted {
            return Result(journal: record.journal, unlistedReplicas: record.unlistedReplicas)
        }
        let resume = showJournal(record.journal, in: examination)
        if InterruptHandler.wasInterrupted {
            if let resume { printer.show(resume, labels: labels) }
            throw ExitCode(ExitStatus.interrupted.rawValue)
        }
        if isComplete {
            return Result(journal: record.journal, unsavedNodes: record.unsavedNodes, shortfalls: record.shortfalls)
        }
        if let option = record.neededOption {
            // The usual advice for an open slot would fail at the same keys.
            showHowToFinish(with: option, resume: resume, in: examination)
        } else {
            await explainFailures(in: record, before: examination, resume: resume)
        }
        throw ExitCode(ExitStatus.fixFailed.rawValue)
    }

    private func makeJournal(for plan: RepairPlan, of examination: Examination, in directory: URL) throws -> Journal {
        try Journal(
            in: directory,
            targets: examination.targets,
            members: ClusterIdentity(examination).members,
            request: plan.request.arguments(for: examination.targets).joined(separator: " "),
            tool: Version.text
        )
    }

    /// Runs the plan and any further rounds, and returns whether all their steps have succeeded.
    private func runRounds(of plan: RepairPlan, from examination: Examination, journal: Journal, record: RunRecord)
        async throws -> Bool
    {
        let printEvent = eventPrinter(for: plan, in: examination, after: try journal.stepCount)
        let loop = RepairLoop(
            access: scanner.access,
            journal: journal,
            options: options,
            memory: scanner.memory,
            reexamine: { settling in try await scanner.rescan(seeds, settling: settling) }
        )
        return try await loop.run(
            plan,
            from: examination,
            scope: scope,
            report: { event in
                record.add(event)
                printEvent(event)
            },
            announceRound: printer.announceFurtherRound
        )
    }

    /// Returns a function that prints each event of the repair.
    ///
    /// - Parameter earlierSteps: how many steps the journal had before this plan, whose steps are shown from 1.
    private func eventPrinter(for plan: RepairPlan, in examination: Examination, after earlierSteps: Int)
        -> RepairRun.Report
    {
        let labels = examination.diagnosis.labels
        let targetArguments = examination.arguments(of: "fix")
        let usesUnicode = printer.style.unicode
        let isVerbose = printer.flags.verbose
        let migration = MigrationProgress(of: plan, sizes: examination.slotSizes)
        let progressLine = ProgressLine()
        return { event in
            if case .progress(let number, let step, let message) = event {
                progressLine.show("  \(number - earlierSteps)  \(labels[step.node])   \(labels.applied(to: message))")
                return
            }
            progressLine.end()
            var progress: String?
            if case .done(_, let step, let elapsed, _) = event {
                progress = migration?.text(after: step, elapsed: elapsed)
            }
            let line = StepText.line(
                event,
                after: earlierSteps,
                unicode: usesUnicode,
                target: targetArguments,
                labels: labels,
                isVerbose: isVerbose,
                progress: progress
            )
            Output.result(line)
        }
    }

    // MARK: - After the steps

    /// Prints the journal's path, and the command that undoes its steps.
    ///
    /// - Returns: the recommendation to resume the repair; nil if it can't be resumed.
    private func showJournal(_ journal: Journal?, in examination: Examination) -> NextStep? {
        guard let journal else { return nil }
        guard let state = journal.readableState else {
            Output.result(StepText.journal(journal.path, undo: nil))
            return nil
        }
        Output.result(StepText.journal(journal.path, undo: undoCommand(for: state, in: examination)))
        guard state.isUnfinished else { return nil }
        let command = state.current.command(
            "--resume",
            journal: journal.path,
            connection: scanner.access.commandLine,
            options: options.arguments
        )
        return NextStep(language.localized("Resume the plan:"), command: command)
    }

    /// The `--undo` command, with a placeholder for the old password if it needs one; nil if nothing can be undone.
    private func undoCommand(for state: JournalState, in examination: Examination) -> String? {
        guard state.canBeUndone else { return nil }
        let command = state.request.command(
            "--undo",
            journal: state.journal.path,
            connection: scanner.access.commandLine
        )
        guard let passwordRequest = state.request.maintenance?.passwordRequest,
            passwordRequest.needsOldFile(toUndo: state.changes.map(\.step), in: examination)
        else { return command }
        return command + " --old-password-file FILE"
    }

    private func showHowToFinish(with option: RepairOptions.Name, resume: NextStep?, in examination: Examination) {
        let command = resume?.command ?? examination.command(adding: options.arguments)
        let text = language.localized("If you accept the consequences described above, finish the plan:")
        printer.show(NextStep(text, command: "\(command) \(option.rawValue)"), labels: examination.diagnosis.labels)
    }

    /// Scans again, records the failures, and prints their causes and the next step.
    private func explainFailures(in record: RunRecord, before: Examination, resume: NextStep?) async {
        let labels = before.diagnosis.labels
        let unrepaired = Set(record.failures.flatMap(\.step.findings))
        guard var after = try? await scanner.examine(seeds) else {
            // The error of the scan is not shown: the failed step, which has been reported, may have caused it.
            showAdvice(for: unrepaired, in: before)
            if let resume { printer.show(resume, labels: labels) }
            return
        }
        let failedSteps = record.failures.map { after.failure(of: $0.step, reason: $0.reason.description) }
        after.record(failedSteps, in: record.journal)
        if let command = resume?.command {
            Output.result(language.localized("  To resume after the error is resolved:  \(command)\n\n"))
        }
        let causes = Set(failedSteps.compactMap(\.cause))
        if causes.isEmpty { showAdvice(for: unrepaired, in: before) }
        for finding in after.diagnosis.findings where causes.contains(finding.id) {
            Output.result(finding.summary(printer.style))
        }
        if let last = failedSteps.last { printer.show(after.nextStep(after: last), labels: labels) }
    }

    /// Prints manual advice for the findings whose repair has failed.
    private func showAdvice(for findings: Set<String>, in examination: Examination) {
        let plan = RepairPlanner.advice(findings, in: examination)
        guard !plan.isEmpty else { return }
        Output.result(printer.text(of: plan, in: examination, for: .apply).advice)
    }
}

/// Collects a running repair's journal and failures for the closing message.
private final class RunRecord: Sendable {
    struct Failure {
        let step: RepairStep
        let reason: RepairError
    }

    private struct State {
        var journal: Journal?
        var failures: [Failure] = []
        var neededOption: RepairOptions.Name?
        var unsavedNodes: Set<NodeName> = []
        var shortfalls: [Shortfall] = []
    }

    private let state = Mutex(State())

    var journal: Journal? {
        get { state.withLock { $0.journal } }
        set { state.withLock { $0.journal = newValue } }
    }

    var failures: [Failure] { state.withLock { $0.failures } }

    /// The replicas that were waiting for a master which was about to start; empty after any other failure.
    var unlistedReplicas: [Endpoint] {
        var addresses: [Endpoint] = []
        for failure in failures {
            guard case .step(.unlistedReplicas(let waiting)) = failure.reason else { return [] }
            addresses += waiting
        }
        return addresses
    }

    /// The command-line option that lets a failed step finish.
    var neededOption: RepairOptions.Name? { state.withLock { $0.neededOption } }

    var unsavedNodes: Set<NodeName> { state.withLock { $0.unsavedNodes } }

    var shortfalls: [Shortfall] { state.withLock { $0.shortfalls } }

    func add(_ event: RepairExecutor.Event) {
        state.withLock { state in
            switch event {
            case .notSaved(_, let step): state.unsavedNodes.insert(step.node)
            case .shortfall(let shortfall): state.shortfalls.append(shortfall)
            case .needsOption(let option): state.neededOption = option
            case .failed(_, let step, let reason, _): state.failures.append(Failure(step: step, reason: reason))
            default: break
            }
        }
    }
}

extension Examination {
    /// Adds failed steps to the examination and to the journal, so that no report recommends them again.
    mutating func record(_ failures: [FailedStep], in journal: Journal?) {
        withWarningOnFailure("the failure could not be recorded in the journal") {
            guard let journal else { return }
            for failure in failures { try journal.record(failure) }
        }
        failedSteps.insert(contentsOf: failures, at: 0)
    }
}

extension RepairOptions {
    /// The options as they are written on the command line.
    fileprivate var arguments: [String] {
        var names: [Name] = []
        if keepsDuplicates { names.append(.keepBoth) }
        if allowsDestructive { names.append(.allowDestructive) }
        return names.map(\.rawValue)
    }
}
