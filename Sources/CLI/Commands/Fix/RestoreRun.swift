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
import RuleFormat
import Rules

/// `fix --restore`: compares a backup with the cluster, asks for confirmation, and restores the missing keys.
struct RestoreRun {
    let path: String
    let conflict: BackupRestore.Conflict
    /// The server that loads saved data files.
    let executable: String
    let access: ClusterAccess
    let examinesHost: Bool
    let confirmation: ConfirmationPolicy

    private var language: Language { .current }
    private var examining: ExaminationRun { ExaminationRun(access: access, examinesHost: examinesHost) }

    /// - Parameter named: the nodes given on the command line; if empty, the nodes that the backup came from.
    func run(to named: [Endpoint]) async throws {
        do {
            let file = try await loadBackup()
            defer { withExtendedLifetime(file) {} }
            let examination = try await examine(named, for: file)
            let restore = BackupRestore(file, conflict: conflict, access: access, examination: examination)
            let result = await Task { [self] in try await run(restore, on: examination) }.result
            await restore.close()
            try result.get()
        } catch let error as JournalError {
            throw CommandError(.unreadableInput, "\(error) " + language.localized("Nothing was changed."))
        } catch let error as RepairError {
            throw CommandError(.fixFailed, "\(path): \(error)")
        }
    }

    /// Handles Ctrl-C while the backup loads, so that no temporary server is left running.
    private func loadBackup() async throws -> BackupFile {
        let work = Task { try await BackupFile.load(from: path, executable: executable, access: access) }
        let interrupt = InterruptHandler { work.cancel() }
        let result = await work.result
        interrupt.end()
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        return try result.get()
    }

    private func examine(_ named: [Endpoint], for file: BackupFile) async throws -> Examination {
        if file.origin == nil {
            Output.error(
                language.localized(
                    """
                    rcdoctor: \(path) may be truncated. This can't be checked, because backups from rcdoctor 1.0.0 \
                    have no end marker.
                    """
                )
            )
        }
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

    private func run(_ restore: BackupRestore, on examination: Examination) async throws {
        let planned = try await restore.compare()
        let name = examination.targets.joined(separator: " ")
        let different = planned.different + planned.prefixed
        Output.result(
            language.localized(
                """
                Keys in the backup, compared with \(name): \(planned.missing) missing, \(planned.equal) equal, \
                \(different) different, \(planned.expired) expired.\n
                """
            )
        )
        if planned.expiringSooner > 0 {
            Output.result(
                language.localized(
                    "The backup has a longer TTL for \(planned.expiringSooner, "key"). That TTL will be restored.\n"
                )
            )
        }
        guard let request = restore.confirmationRequest(for: planned) else {
            return try requireNoConflicts(planned, in: examination)
        }
        let later = try await RepairSession.confirm(Consent(in: examination)) {
            try confirmation.decision(on: request).ask(language.localized("Keys will be written to \(name)."))
        } reexamine: {
            try await examining.rescan(examination.targets.map { try Target($0).endpoint })
        }
        if let later { try restore.requireSameSlotOwners(in: later) }
        let directory = try RepairSession.stateDirectory().appending(path: "journals")
        _ = try await RepairSession(access: access).withLocks(for: examination) { [self] in
            let journal = try RepairSession.mappingErrors {
                try Journal(
                    in: directory,
                    targets: examination.targets,
                    members: ClusterIdentity(examination).members,
                    tool: Version.text
                )
            }
            let done = try await restore.run(planned, journal: journal) { copy in
                Output.result(
                    StepText.line(
                        .saved(number: 1, copy),
                        unicode: false,
                        target: target(examination),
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
            if conflict != .replace { try requireNoConflicts(planned, in: examination) }
            if done.skipped > 0 { throw ExitCode(ExitStatus.findings.rawValue) }
            return true
        }
    }

    private func target(_ examination: Examination) -> [String] {
        examination.targets.map(ShellWord.quoted) + access.commandLine.allOptions
    }

    /// Prints the ways to resolve conflicts and exits with 1 if keys with different values were not restored.
    private func requireNoConflicts(_ tally: BackupRestore.Tally, in examination: Examination) throws {
        guard tally.different > 0 else { return }
        let server = executable == "redis-server" ? [] : ["--server", ShellWord.quoted(executable)]
        let command = (["  rcdoctor fix"] + target(examination) + ["--restore", ShellWord.quoted(path)] + server)
            .joined(separator: " ")
        Output.result(
            TerminalText.clean(
                language.localized(
                    """
                    Skipped \(tally.different, "key") whose current value differs from the backup. To restore under a \
                    prefix:\n
                    """
                ) + "\(command) --prefix \(conflict == .keep ? "restored:" : "OTHER-PREFIX")\n"
                    + language.localized("To back up and then overwrite the current values:\n")
                    + "\(command) --replace --allow destructive\n"
            )
        )
        throw ExitCode(ExitStatus.findings.rawValue)
    }
}
