import ArgumentParser
import ClusterModel
import Collectors
import Examination
import Foundation
import Repair
import Rules

/// Undoes the repair that a journal holds.
struct UndoRun {
    let access: ClusterAccess
    let confirmation: PlanConfirmation

    func run(_ path: String?) async throws {
        let journal = try ResumeRun.journal(path)
        if let files = try? FileUndo(journal), !files.restores.isEmpty { return try restoreBackup(files, journal) }
        let undo: RepairUndo
        do {
            undo = try RepairUndo(journal)
        } catch {
            throw Failure(.unreadableInput, "\(error)")
        }
        guard !undo.steps.isEmpty else {
            Output.result("Nothing to undo in \(journal.path).\n")
            return
        }
        Output.result("Undoing \(journal.path), last step first.\n\n")
        if !confirmation.yes {
            for step in undo.steps { Output.result("  \(Self.nodes(step))   \(StepText.shortened(step.words))\n") }
            Output.result("\n")
        }
        try confirmation.ask("\(Formatter.plural(Int64(undo.steps.count), "step")) will be undone.")
        let seeds = undo.targets.compactMap { Endpoint($0) }
        let examination = try await ExaminationRun(access: access).rescan(seeds)
        let complete = try await RepairSession(access: access).operate(examination) { [access] in
            try await undo.run(access: access, examination: examination) { step, problem in
                let words = StepText.shortened(step.words)
                Output.result("  \(problem == nil ? "done" : "left")  \(Self.nodes(step))   \(problem ?? words)\n")
            } progress: { words in
                Output.progress("        \(words)")
            }
        }
        if Interrupt.happened { throw ExitCode(ExitStatus.interrupted.rawValue) }
        guard complete else {
            throw Failure(.fixFailed, "the undo is incomplete. Deal with the steps marked 'left', then run it again.")
        }
        Output.result(
            "\nUndone. The problems that were repaired may be back:  rcdoctor scan \(undo.targets.joined(separator: " "))\n"
        )
    }

    private static func nodes(_ step: UndoStep) -> String { step.nodes.joined(separator: ", ") }

    private func restoreBackup(_ files: FileUndo, _ journal: Journal) throws {
        Output.result("Undoing \(journal.path), last step first.\n\n")
        if !confirmation.yes {
            for (_, restore) in files.restores { Output.result("  \(restore.file)   from \(restore.backup)\n") }
        }
        try confirmation.ask("\(Formatter.plural(Int64(files.restores.count), "file")) will be restored.")
        Output.outliveReader()
        let complete = try files.run { restore, problem in
            Output.result("  \(problem == nil ? "done" : "left")  \(restore.file)\(problem.map { "   " + $0 } ?? "")\n")
        }
        if !complete { throw ExitCode(ExitStatus.fixFailed.rawValue) }
    }
}
