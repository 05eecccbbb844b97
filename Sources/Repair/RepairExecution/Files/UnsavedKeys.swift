import Synchronization

/// Remembers that migrated keys are not on the disk of their target, so that the files of their source must stay.
final class UnsavedKeys: Sendable {
    private let hasOccurred = Atomic(false)

    var exist: Bool { hasOccurred.load(ordering: .acquiring) }

    func observing(_ report: @escaping RepairRun.Report) -> RepairRun.Report {
        { [self] event in
            if case .shortfall(let shortfall) = event, shortfall.leavesKeysUnsaved {
                hasOccurred.store(true, ordering: .releasing)
            }
            report(event)
        }
    }
}
