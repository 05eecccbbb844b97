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

/// Undoes the repair that a journal holds.
struct UndoRun {
    let scanner: ExaminationRun
    let confirmation: ConfirmationPolicy
    /// Set to undo a password change.
    var passwordRequest: PasswordRequest?

    private static var language: Language { .current }
    private var access: ClusterAccess { scanner.access }

    /// - Parameter named: the nodes given on the command line; if empty, the journal's targets.
    func run(_ journal: Journal, on named: [Endpoint]) async throws {
        if let files = try? FileUndo(journal), !files.restores.isEmpty {
            return try restoreBackup(files, journal: journal)
        }
        if passwordRequest == nil {
            try JournalFinder.requireNoPasswordChange(in: journal, mode: "--undo", commandLine: access.commandLine)
        }
        var undo: RepairUndo
        do {
            undo = try RepairUndo(journal)
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
        undo.allowsDestructive = confirmation.allowsDestructive
        guard !undo.steps.isEmpty else { return Self.reportNothingToUndo(in: journal) }
        let seeds = named.isEmpty ? undo.cluster.targets.compactMap { Endpoint($0) } : named
        var examining = scanner
        if passwordRequest != nil { examining.knownMembers = Set(ScanStore.neighbours(of: seeds)) }
        var examination = try await examining.rescan(seeds)
        try undo.requireSafe(in: examination, hasNamedNodes: !named.isEmpty, passwordRequest: passwordRequest)
        let warnings = try RepairSession.refusing { try undo.checkSettings(in: examination) }
        if let passwordRequest, let old = passwordRequest.oldPassword(in: examination) {
            examining.access.addOldPassword(old, of: passwordRequest.user)
            examination = try await examining.rescan(seeds)
        }

        Output.result(Self.title(journal))
        for warning in warnings { Output.result(Self.language.localized("Warning: \(warning).\n\n")) }
        let labels = examination.diagnosis.labels
        if !confirmation.assumesYes {
            for step in undo.steps {
                Output.result("  \(Self.nodes(step, labels: labels))   \(StepText.shortened(step.argv))\n")
            }
            Output.result("\n")
        }
        let steps = Self.language.localized("\(undo.steps.count, "step")")
        let name = examination.targets.joined(separator: " ")
        examination =
            try await RepairSession.confirm(undo.consent(in: examination)) {
                try confirmation.routineDecision.ask(
                    Self.language.localized(
                        "\(steps) will be undone in the deployment that includes \(labels.applied(to: name))."
                    )
                )
            } reexamine: {
                try await examining.rescan(seeds)
            } ?? examination
        let complete = try await RepairSession(access: access).withLocks(for: examination) {
            [access = examining.access, examination, undo] in
            try await undo.run(access: access, examination: examination) { step, problem in
                let text = problem.map { labels.applied(toError: $0.description) } ?? StepText.shortened(step.argv)
                Output.result(
                    "  \(Self.mark(isDone: problem == nil))  \(Self.nodes(step, labels: labels))   \(text)\n"
                )
            } progress: { message in
                Output.progress("        \(labels.applied(to: message))")
            }
        }
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        guard complete else {
            throw CommandError(
                .fixFailed,
                localized: "the undo is incomplete. Resolve the steps marked 'failed', then run the undo again."
            )
        }
        if passwordRequest != nil {
            return Output.result(Self.language.localized("\nThe password change was undone.\n"))
        }
        if journal.readableState?.plan.maintenance != nil {
            return Output.result(Self.language.localized("\nThe change was undone.\n"))
        }
        Output.result(
            Self.language.localized("\nThe repair was undone, so the original problems may have returned. To check:")
                + "  \(access.commandLine.command("scan", arguments: [name]))\n"
        )
    }

    static func reportNothingToUndo(in journal: Journal) {
        Output.result(
            language.localized("Nothing to undo in \(journal.path). Its steps are irreversible or already undone.\n")
        )
    }

    private static func title(_ journal: Journal) -> String {
        language.localized("Undoing the steps recorded in \(journal.path), in reverse order.\n\n")
    }

    private static func mark(isDone: Bool) -> String {
        isDone ? language.localized("done") : language.localized("failed")
    }

    private static func nodes(_ step: UndoStep, labels: NodeLabels) -> String {
        labels[step.nodes].joined(separator: ", ")
    }

    private func restoreBackup(_ files: FileUndo, journal: Journal) throws {
        Output.result(Self.title(journal))
        if !confirmation.assumesYes {
            for (_, restore) in files.restores {
                Output.result(
                    "  \(restore.file)   \(Self.language.localized("from\(hint: "source")")) \(restore.backup)\n"
                )
            }
        }
        let count = Self.language.localized("\(files.restores.count, "file")")
        try confirmation.routineDecision.ask(Self.language.localized("\(count) will be restored."))
        Output.ignoreBrokenPipe()
        let complete = try files.run { restore, problem in
            Output.result(
                "  \(Self.mark(isDone: problem == nil))  \(restore.file)\(problem.map { "   " + $0.description } ?? "")\n"
            )
        }
        if !complete { throw ExitCode(ExitStatus.fixFailed.rawValue) }
    }
}
