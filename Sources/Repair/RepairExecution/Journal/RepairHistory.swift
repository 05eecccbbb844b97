package import Examination
package import Foundation
import Platform
import RepairPlanning

/// The journals of earlier repairs on this host.
package struct RepairHistory {
    /// How many journals are searched, newest first.
    private static let searchLimit = 20

    private let newestFirst: [Journal]
    /// Without the journals of unsupported releases, which would cause a warning in every scan.
    private var recent: [Journal] { newestFirst.prefix(Self.searchLimit).filter { !$0.isFromUnsupportedRelease } }

    /// - Parameter state: the state directory; without one, the history is empty.
    package init(in state: URL? = StateDirectory.url()) {
        guard let directory = state?.appending(path: "journals") else {
            newestFirst = []
            return
        }
        newestFirst = StateDirectory.stems(in: directory, suffix: ".journal").reversed().map {
            Journal(path: directory.appending(path: $0 + ".journal").path)
        }
    }

    /// The newest journal in which a step was begun, or else the newest one.
    ///
    /// A repair that was refused before its first step also leaves a journal, which must not hide an earlier repair.
    package var latest: Journal? { newestFirst.first(where: \.hasSteps) ?? newestFirst.first }

    /// The newest journal with this target in which a step was begun.
    package func latest(of target: String) -> Journal? { repairs(of: [target]).first { $0.journal.hasSteps }?.journal }

    /// The newest unfinished journal of the most recently repaired cluster.
    package var latestResumable: Journal? {
        guard let latest, let state = try? JournalState(latest) else { return nil }
        return repairs(of: state.targets).first { $0.state.isResumable }?.journal
    }

    /// The newest repair of the examined nodes, if it was neither finished nor undone.
    package func unfinished(in examination: Examination) -> (journal: Journal, state: JournalState)? {
        let newest = repairs(of: examination.targets).first { !$0.state.cluster.isReplaced(in: examination) }
        return newest?.state.isResumable == true ? newest : nil
    }

    /// The `PasswordRequest.unsavedRuns` of the recent changes of a user's password, in any cluster.
    package func unsavedRuns(for user: String) -> [String] {
        recent.flatMap { journal -> [String] in
            guard case .password(let request)? = journal.readableState?.plan.maintenance else { return [] }
            return request.user == user ? request.unsavedRuns : []
        }
    }

    /// Adds what the journals record about the examined nodes.
    package func add(to examination: inout Examination) {
        examination.failedSteps = Journal.failedSteps(in: recent, for: examination)
        examination.unfinishedHandBack = Journal.unfinishedHandBack(in: recent, for: examination)?.path
    }

    /// Returns the readable journals that involve any of `targets`, newest first.
    private func repairs(of targets: [String]) -> some Sequence<(journal: Journal, state: JournalState)> {
        recent.lazy.compactMap { journal in
            guard let state = journal.readableState, !Set(state.targets).isDisjoint(with: targets) else { return nil }
            return (journal, state)
        }
    }
}

extension Journal {
    /// Nil for a journal without a plan and, with a warning, for one that can't be read.
    package var readableState: JournalState? {
        if let state = try? JournalState(self) { return state }
        _ = withWarningOnFailure("an earlier change can't be resumed or undone", do: entries)
        return nil
    }
}
