import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
import Samples

/// `fix --restore`: compares a backup with the cluster, asks for confirmation, and restores the missing keys.
struct RestoreRun {
    let conflict: BackupRestore.Conflict
    /// Limits the restore to the keys of these slots.
    let slots: SlotSet?
    /// The server that loads a saved AOF.
    let executable: String?
    let examining: ExaminationRun
    let confirmation: ConfirmationPolicy

    /// When the run began, in seconds since 1970.
    private let startTime = Int(Date.now.timeIntervalSince1970)

    /// The prefix to recommend for the keys that this run skips.
    private var unusedPrefix: String { conflict == .keep ? "restored:" : "restored-\(startTime):" }
    private var language: Language { .current }
    private var access: ClusterAccess { examining.access }

    /// Restores each backup in turn, and prints the next step; keys that one backup has to skip don't stop the others.
    ///
    /// - Parameter named: the nodes given on the command line; if empty, the nodes that each backup came from.
    func run(_ paths: [String], to named: [Endpoint], style: TerminalStyle) async throws {
        var isComplete = true
        var isPartOfRecovery = false
        var seeds = named
        for path in paths {
            let result = try await restore(path, to: named)
            isComplete = isComplete && result.isComplete
            isPartOfRecovery = isPartOfRecovery || result.isPartOfRecovery
            seeds = try result.examination.targets.map { try Target($0).endpoint }
        }
        // The restore may have been the next step of a repair that is not finished.
        let now = try await examining.examine(seeds, isOnlyForPlan: true)
        let completion = CompletionStep(for: now.diagnosis, arguments: now.arguments(of: "scan"), language: language)
        if let next = RepairPlanner.plan(now).next ?? completion.step {
            Output.result(next.text(style, labels: now.diagnosis.labels))
        }
        let isRecoveryUnfinished = now.needsRestore || isPartOfRecovery && now.unmetGoal != nil
        if !isComplete || isRecoveryUnfinished { throw ExitCode(ExitStatus.findings.rawValue) }
    }

    private struct Outcome {
        /// The examination of the target.
        let examination: Examination
        /// Whether no key was skipped or missing from the backup.
        let isComplete: Bool
        /// Whether a repair has asked for this restore.
        let isPartOfRecovery: Bool
    }

    private func restore(_ path: String, to named: [Endpoint]) async throws -> Outcome {
        do {
            let file = try await loadBackup(at: path)
            defer { withExtendedLifetime(file) {} }
            let examination = try await examine(named, for: file, at: path)
            let restore = BackupRestore(
                file,
                conflict: conflict,
                slots: slots,
                access: access,
                examination: examination
            )
            let result = await Task { [self] in try await run(restore, of: path, on: examination) }.result
            await restore.close()
            let isComplete = try result.get()
            let isPartOfRecovery = BackupRecords().awaitsRestore(path, in: examination)
            if isComplete {
                BackupRecords().markRestored(path, slots: slots, in: examination)
            } else {
                BackupRecords().markSkippedKeys(in: path, slots: slots, prefix: unusedPrefix, in: examination)
            }
            return Outcome(
                examination: examination,
                isComplete: isComplete && !file.hasGaps,
                isPartOfRecovery: isPartOfRecovery
            )
        } catch let error as JournalError {
            throw CommandError(.unreadableInput, "\(error) " + language.localized("Nothing was changed."))
        } catch let error as RepairError {
            throw CommandError(.fixFailed, "\(path): \(error)")
        }
    }

    /// Handles Ctrl-C while the backup loads, so that no temporary server is left running.
    private func loadBackup(at path: String) async throws -> RestoreSource {
        let work = Task { try await RestoreSource.open(path, executable: executable, access: access) }
        let interrupt = InterruptHandler { work.cancel() }
        let result = await work.result
        interrupt.end()
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        return try result.get()
    }

    private func examine(_ named: [Endpoint], for file: RestoreSource, at path: String) async throws -> Examination {
        for warning in file.warnings { Output.error("rcdoctor: \(warning)") }
        guard named.isEmpty else { return try await examining.rescan(named) }
        if let origin = try await BackupRestore.origin(of: file, scan: { try await examining.rescan($0) }) {
            return origin
        }
        let command = access.commandLine.command("fix", arguments: ["HOST:PORT", "--restore", ShellWord.quoted(path)])
        throw CommandError(
            .usage,
            localized:
                """
                can't determine which running nodes \(path) came from. Specify the target: \(command). \
                Nothing was changed.
                """
        )
    }

    /// - Returns: whether no key was skipped.
    private func run(_ restore: BackupRestore, of path: String, on examination: Examination) async throws -> Bool {
        let planned = try await restore.compare()
        let name = examination.targets.joined(separator: " ")
        let libraries = planned.libraryCounts
        let different = planned.different + planned.prefixed - libraries.different
        Output.result(
            language.localized(
                """
                Keys in the backup, compared with \(name): \(planned.missing - libraries.missing) missing, \
                \(planned.equal - libraries.equal) equal, \(different) different, \(planned.expired) expired.\n
                """
            )
        )
        if libraries != (0, 0, 0) {
            Output.result(
                language.localized(
                    """
                    Function libraries, counted on each master: \(libraries.missing) missing, \(libraries.equal) equal, \
                    \(libraries.different) different.\n
                    """
                )
            )
        }
        try await restore.requireRoom(for: planned)
        guard let request = restore.confirmationRequest(for: planned) else {
            reportConflicts(planned, of: path, in: examination)
            return planned.different == 0
        }
        let later = try await RepairSession.confirm(Consent(in: examination)) {
            try confirmation.decision(on: request).ask(language.localized("Keys will be written to \(name)."))
        } reexamine: {
            try await examining.rescan(examination.targets.map { try Target($0).endpoint })
        }
        if let later { try restore.requireSameSlotOwners(in: later) }
        let directory = try RepairSession.stateDirectory().appending(path: "journals")
        return try await RepairSession(access: access).withLocks(for: examination) { [self] in
            let journal = try RepairSession.mappingErrors {
                try Journal(
                    in: directory,
                    targets: examination.targets,
                    members: ClusterIdentity(examination).members,
                    request: Journal.restoreRequest,
                    tool: Version.text
                )
            }
            let done = try await restore.run(planned, journal: journal) { copy in
                Output.result(
                    StepText.line(
                        .saved(number: 1, copy),
                        unicode: false,
                        target: examination.arguments(of: "fix"),
                        labels: examination.diagnosis.labels
                    )
                )
            }
            let count = done.restored
            Output.result(
                language.localized("\(count) \(count == 1 ? "key was" : "keys were") restored. \(path) is unchanged.\n")
            )
            if done.skipped > 0 {
                Output.result(
                    language.localized(
                        "Skipped \(done.skipped, "key") that changed after the comparison.\n"
                    )
                )
            }
            if conflict != .replace { reportConflicts(planned, of: path, in: examination) }
            return restore.isComplete(planned, outcome: done)
        }
    }

    /// Prints the ways to restore the keys that were skipped because their values differ.
    private func reportConflicts(_ tally: BackupRestore.Tally, of path: String, in examination: Examination) {
        guard tally.different > 0 else { return }
        let options = SavedBackup.restoreOptions(executable: executable, slots: slots)
        let command =
            (["  rcdoctor fix"] + examination.arguments(of: "fix") + ["--restore", ShellWord.quoted(path)] + options)
            .joined(separator: " ")
        Output.result(
            language.localized(
                """
                Skipped \(tally.different, "key") whose current value differs from the backup. To restore under a \
                prefix:\n
                """
            ) + "\(command) --prefix \(unusedPrefix)\n"
                + language.localized("To back up and then overwrite the current values:\n")
                + "\(command) --replace --allow destructive\n"
        )
    }
}

extension SlotSet: ExpressibleByArgument {
    package init?(argument: String) {
        guard let slots = SlotSet(text: argument), !slots.isEmpty else { return nil }
        self = slots
    }
}
