import ClusterModel
package import Examination
package import Foundation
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
            // A later request that has succeeded may have removed a reason that no finding shows.
            let hasChanged = entries.first?.request == restoreRequest || entries.contains { $0.event == .verified }
            if hasChanged, entries.allSatisfy({ $0.failure == nil }) { failures.removeAll { $0.cause == nil } }
            for entry in entries {
                if let failure = entry.failure { failures.insert(failure, at: 0) }
                if entry.event == .verified { failures.removeAll { $0.node == entry.node && $0.command == entry.run } }
            }
        }
        return failures
    }
}
