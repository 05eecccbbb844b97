import ClusterModel
import Derivations
package import Examination
package import Foundation
import Nodes
import Platform
import RepairPlanning

extension Journal {
    /// How long a failure counts: no scan shows when a cause without a finding is resolved.
    private static let failureLifetime: Duration = .seconds(3600)

    /// Records a failure, so that later scans do not recommend the same step.
    package func record(_ failure: FailedStep) throws {
        var entry = entry(.failed)
        entry.failure = failure
        try append(entry)
    }

    /// The journal of a recovery without Sentinel that stopped while the clients' master was a replica, if it still is.
    ///
    /// The servers look healthy in that state, and only the journal shows which address the clients use.
    ///
    /// - Parameter journals: the newest first.
    package static func unfinishedHandBack(in journals: [Journal], for examination: Examination) -> Journal? {
        guard examination.sample.isOutsideCluster else { return nil }
        func isHandover(_ step: RepairStep) -> Bool { if case .switchOver = step.action { true } else { false } }
        for journal in journals {
            guard let state = try? JournalState(journal), !state.cluster.isReplaced(in: examination),
                state.plan.steps.contains(where: isHandover)
            else { continue }
            guard state.isResumable, state.plan.maintenance == nil else { return nil }
            let copies = examination.copies
            guard let step = state.remainingSteps.first(where: isHandover),
                let master = step.verification.checks.first(where: { $0.kind == .isMaster })?.node
            else {
                let edit = state.remainingSteps.first { $0.edit?.edit == .startAsMaster }
                return edit.flatMap { copies[$0.node].process }?.isMaster == true ? journal : nil
            }
            // The repair may have stopped right after its FAILOVER.
            if copies[step.node].master == master, copies[master].process?.isMaster == true {
                return state.remainingSteps.first == step ? journal : nil
            }
            let areRunning = copies[master].process != nil && copies[step.node].process != nil
            // If the master has restarted as a replica after the FAILOVER, the group first needs a master again.
            let number = state.plan.steps.lastIndex(of: step).map { $0 + 1 } ?? 0
            let isPending = state.steps[number] != .unverified || copies[step.node].process?.isMaster == true
            return areRunning && isPending && copies[master].master == step.node ? journal : nil
        }
        return nil
    }

    /// The steps that have recently failed on the examined nodes and have not succeeded since, the newest first.
    ///
    /// - Parameter journals: the newest first.
    package static func failedSteps(in journals: [Journal], for examination: Examination, now: Date = .now)
        -> [FailedStep]
    {
        let oldest = Int(now.timeIntervalSince1970) - Int(failureLifetime.components.seconds)
        var failures: [FailedStep] = []
        for journal in journals.reversed() {
            guard let modified = FileTree().modificationTime(of: journal.path), modified >= oldest else { continue }
            // A damaged journal is reported by the commands that need it.
            guard let entries = try? journal.entries() else { continue }
            let cluster = ClusterIdentity(targets: [], members: entries.first?.members ?? [])
            if cluster.isReplaced(in: examination) { continue }
            for entry in entries {
                if let failure = entry.failure { failures.insert(failure, at: 0) }
                if entry.event == .verified { failures.removeAll { $0.node == entry.node && $0.command == entry.run } }
            }
        }
        return failures
    }
}
