import ClusterModel
import Foundation
import Gate
import RepairExecution
import RepairPlanning

/// What `fix --resume`, `--undo` and `--plan` read.
enum JournalTargets {
    static func journal(_ bytes: [UInt8]) {
        FuzzFile.with(bytes) { file in
            let journal = Journal(path: file.path)
            guard let state = try? JournalState(journal) else { return }
            precondition(!(state.isUnfinished && state.isAchieved), "unfinished and achieved")
            _ = (state.cluster.targets.compactMap { Endpoint($0) }, state.canBeUndone, state.current.goal.master)
            _ = state.changes.flatMap { $0.step.inverse(backupSuffix: $0.backupSuffix) }.map(\.command.shown)
            for plan in (try? journal.entries().compactMap(\.plan)) ?? [] { check(plan) }
        }
    }

    static func plan(_ bytes: [UInt8]) {
        FuzzFile.with(bytes) { file in
            guard let saved = try? SavedPlan(path: file.path) else { return }
            precondition(saved.mismatch(with: saved.plan) == nil, "a plan that is not like itself")
            check(saved.plan)
        }
    }

    /// Runs everything that precedes the first command, and checks that the input survives a round trip.
    private static func check(_ plan: RepairPlan) {
        for step in plan.steps {
            _ = (step.command.shown, step.undo?.action.argv.shown, step.move?.reversed.argv.shown, step.action.commands)
            _ = (step.guards + step.verification.checks).map(\.description)
        }
        _ = plan.risk
        guard let data = try? JSONEncoder().encode(plan),
            let again = try? JSONDecoder().decode(RepairPlan.self, from: data)
        else { fatalError("a plan that was read can't be written") }
        precondition(again == plan, "a plan is not written as it was read")
    }
}
