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
import Samples

/// `fix --restore`: compares backups with the cluster, asks for confirmation, and restores the missing keys.
struct RestoreRun {
    let conflict: BackupRestore.Conflict
    let selection: KeySelection
    let isDryRun: Bool
    /// The server that loads an AOF.
    let executable: String?
    let examining: ExaminationRun
    let confirmation: ConfirmationPolicy

    /// When the run began, in seconds since 1970.
    private let startTime = Int(Date.now.timeIntervalSince1970)

    /// The prefix to recommend for the keys that this run skips.
    var unusedPrefix: String { conflict == .keep ? "restored:" : "restored-\(startTime):" }
    var language: Language { .current }
    var access: ClusterAccess { examining.access }

    /// One backup, compared with its target.
    struct Job {
        let restore: BackupRestore
        let examination: Examination
        var plan: RestorePlan

        var path: String { restore.source.location }
    }

    /// Checks all backups, restores each in turn, and prints the next step.
    ///
    /// - Parameter named: the nodes given on the command line; if empty, the nodes that each backup came from.
    func run(_ paths: [String], to named: [Endpoint], style: TerminalStyle) async throws {
        let target = named.isEmpty ? nil : try await examining.rescan(named)
        var jobs: [Job] = []
        do {
            for path in paths { jobs.append(try await prepare(path, for: target)) }
        } catch is DatasetConverter.NeedsServer {
            showCommand(convertingOneOf: paths, for: target)
            throw ExitCode(ExitStatus.findings.rawValue)
        }
        for group in jobs.grouped(by: \.examination.targets) {
            let restore = group[0].restore
            try await explainingErrors(of: restore) { try await restore.requireRoom(for: group.map(\.plan)) }
        }
        guard !isDryRun else { return try showDryRun(of: jobs) }

        var isComplete = true
        var isPartOfRecovery = false
        var hasWritten = false
        for var job in jobs {
            let isRestored = try await explainingErrors(of: job.restore, hasWritten: hasWritten) {
                // An earlier backup may have had the same keys.
                if hasWritten { job.plan = try await job.restore.compare() }
                showComparison(of: job, namesFile: jobs.count > 1)
                return try await run(job, rehearsing: hasWritten ? [] : jobs)
            }
            hasWritten = hasWritten || job.restore.confirmationRequest(for: job.plan) != nil
            isComplete = isComplete && isRestored && !job.restore.source.hasGaps && !selectsNothing(in: jobs)
            isPartOfRecovery = isPartOfRecovery || BackupRecords().awaitsRestore(job.path, in: job.examination)
            record(job, isRestored: isRestored)
        }
        // The restore may have been the next step of a repair that is not finished.
        let seeds = try jobs.last?.examination.targets.map { try Target($0).endpoint } ?? named
        let now = try await examining.examine(seeds, isOnlyForPlan: true)
        let completion = CompletionStep(for: now.diagnosis, arguments: now.arguments(of: "scan"), language: language)
        if let next = RepairPlanner.plan(now).next ?? completion.step {
            Output.result(next.text(style, labels: now.diagnosis.labels))
        }
        let isRecoveryUnfinished = now.needsRestore || isPartOfRecovery && now.unmetGoal != nil
        if !isComplete || isRecoveryUnfinished { throw ExitCode(ExitStatus.findings.rawValue) }
    }

    private func prepare(_ path: String, for target: Examination?) async throws -> Job {
        let source = try await open(path, for: target)
        for warning in source.warnings { Output.error("rcdoctor: \(warning)") }
        let examination = if let target { target } else { try await examineOrigin(of: source) }
        let restore = BackupRestore(source, conflict: conflict, access: access, examination: examination)
        let plan = try await explainingErrors(of: restore) { try await restore.compare() }
        return Job(restore: restore, examination: examination, plan: plan)
    }

    /// Handles Ctrl-C while the backup loads, so that no temporary server is left running.
    private func open(_ path: String, for target: Examination?) async throws -> RestoreSource {
        var converter = DatasetConverter(server: executable, target: target, access: access)
        converter.startsServers = !isDryRun
        let opener = RestoreSourceOpener(selection: selection, converter: converter)
        let work = Task { try await opener.open(path) }
        let interrupt = InterruptHandler { work.cancel() }
        let result = await work.result
        interrupt.end()
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        do {
            return try result.get()
        } catch let need as DatasetConverter.NeedsServer {
            throw need
        } catch let choice as DatasetChoice {
            throw CommandError(.unreadableInput, text(of: choice, target: target))
        } catch {
            throw CommandError(.unreadableInput, "\(error) " + language.localized("Nothing was changed."))
        }
    }

    private func examineOrigin(of source: RestoreSource) async throws -> Examination {
        if let origin = try await BackupRestore.origin(of: source, scan: { try await examining.rescan($0) }) {
            return origin
        }
        let (path, command) = (source.location, command(restoring: [source.location], to: nil))
        throw CommandError(
            .usage,
            localized:
                """
                can't determine which running nodes \(path) came from. Specify the target: \(command). \
                Nothing was changed.
                """
        )
    }

    /// Runs one phase of a restore, closes its connections, and says what a failure has left behind.
    private func explainingErrors<Value>(
        of restore: BackupRestore,
        hasWritten: Bool = false,
        work: () async throws -> Value
    ) async throws -> Value {
        do {
            let value = try await work()
            await restore.close()
            return value
        } catch {
            await restore.close()
            let status: ExitStatus = InterruptHandler.wasInterrupted ? .interrupted : .fixFailed
            let path = restore.source.location
            if let stop = error as? RestoreStop { throw CommandError(status, text(of: stop, path: path)) }
            guard error is RepairError else { throw error }
            let effect =
                hasWritten
                ? language.localized("None of its keys were written.") : language.localized("Nothing was changed.")
            throw CommandError(
                status,
                language.sentences([language.addingFullStop(to: "\(path): \(clause(error))"), effect])
            )
        }
    }

    /// - Parameter jobs: those whose writes are tried before the first write of this one.
    /// - Returns: whether no key was skipped.
    private func run(_ job: Job, rehearsing jobs: [Job]) async throws -> Bool {
        let (restore, examination, plan) = (job.restore, job.examination, job.plan)
        guard let request = restore.confirmationRequest(for: plan) else {
            showConflicts(of: job)
            return plan.different == 0
        }
        let name = examination.targets.joined(separator: " ")
        let later = try await RepairSession.confirm(Consent(in: examination)) {
            try confirmation.decision(on: request).ask(language.localized("Keys will be written to \(name)."))
        } reexamine: {
            try await examining.rescan(examination.targets.map { try Target($0).endpoint })
        }
        if let later { try restore.requireSameSlotOwners(in: later) }
        let directory = try RepairSession.stateDirectory().appending(path: "journals")
        return try await RepairSession(access: access).withLocks(for: examination) { [self] in
            for other in jobs {
                try await explainingErrors(of: other.restore) { try await other.restore.rehearse(other.plan) }
            }
            let journal = try RepairSession.mappingErrors {
                try Journal(
                    in: directory,
                    targets: examination.targets,
                    members: ClusterIdentity(examination).members,
                    request: Journal.restoreRequest,
                    tool: Version.text
                )
            }
            let outcome = try await restore.run(plan, journal: journal) { copy in
                Output.result(
                    StepText.line(
                        .saved(number: 1, copy),
                        unicode: false,
                        // Only such a restore brings back the values that this one overwrites.
                        target: examination.arguments(of: "fix") + selectionOptions + [
                            "--replace", "--allow", "destructive",
                        ],
                        labels: examination.diagnosis.labels
                    )
                )
            }
            show(outcome, of: job)
            return restore.isComplete(plan, outcome: outcome)
        }
    }

    /// Updates what later commands know about the backup of a repair.
    private func record(_ job: Job, isRestored: Bool) {
        guard selection.patterns.isEmpty else { return }
        if isRestored {
            BackupRecords().markRestored(job.path, slots: selection.slots, in: job.examination)
        } else {
            BackupRecords().markSkippedKeys(
                in: job.path,
                slots: selection.slots,
                prefix: unusedPrefix,
                in: job.examination
            )
        }
    }

    /// A pattern that matches no key is probably a mistake.
    private func selectsNothing(in jobs: [Job]) -> Bool {
        !selection.patterns.isEmpty && jobs.allSatisfy { $0.plan.keys.isEmpty && $0.plan.prefixed == 0 }
    }

    private func showDryRun(of jobs: [Job]) throws {
        for job in jobs {
            showComparison(of: job, namesFile: jobs.count > 1)
            if conflict != .replace { showConflicts(of: job) }
        }
        let hasWrites = jobs.contains { $0.restore.confirmationRequest(for: $0.plan) != nil }
        if hasWrites { showCommand(afterDryRunOf: jobs) }
        let isComplete =
            !selectsNothing(in: jobs) && jobs.allSatisfy { $0.plan.different == 0 && !$0.restore.source.hasGaps }
        if hasWrites || !isComplete { throw ExitCode(ExitStatus.findings.rawValue) }
    }
}

extension SlotSet: ExpressibleByArgument {
    package init?(argument: String) {
        guard let slots = SlotSet(text: argument), !slots.isEmpty else { return nil }
        self = slots
    }
}
