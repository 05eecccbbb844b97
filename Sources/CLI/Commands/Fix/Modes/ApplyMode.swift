import ArgumentParser
import Localization
import Nodes
import RepairExecution

/// `--apply`: plans the repair of running nodes or config files, and runs it after confirmation.
struct ApplyMode: FixMode {
    let command: FixCommand
    let option: FixOption? = .apply
    let acceptedOptions = FixOption.confirming.union(FixOption.planning)

    func run() async throws {
        let planning = try FixPlanning(command, language: command.flags.languageFlags.language)
        switch try FixSubject(command) {
        case .files(let files): try await planning.repair(files)
        case .snapshot: throw FixSubject.snapshotError(command)
        case .nodes: try await planning.offerPlan(for: awaitingElections(planning.examineNodes()))
        }
    }

    private func awaitingElections(_ first: FixPlanning.Scan) async throws -> FixPlanning.Scan {
        let repairsEverything = command.only == nil && command.gone == nil
        guard repairsEverything, RepairLoop.shouldAwaitElection(in: first.examination) else { return first }
        Output.error(Language.current.localized("Waiting for the automatic failover."))
        var scan = first
        scan.examination = try await RepairLoop.awaitElections(after: first.examination, clock: first.run.access.clock)
        {
            if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
            return try await first.run.examine(first.seeds)
        }
        return scan
    }
}
