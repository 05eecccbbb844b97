import ClusterModel
import Foundation
import Localization
import Platform
import RepairExecution
import RepairPlanning

/// Finds the journals of earlier repairs, for `--resume` and `--undo`.
enum JournalFinder {
    /// Runs `work`, and rethrows any error with the exit status of unreadable input.
    static func reading<Value>(_ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }

    /// Returns the journal at `path`, or else the newest unfinished one of the most recently repaired cluster.
    static func journalToResume(_ path: String?, for policy: ConfirmationPolicy) throws -> Journal {
        if path == nil, let resumable = RepairHistory().latestResumable { return try assume(resumable, for: policy) }
        return try journal(path, for: policy)
    }

    /// Returns the journal at `path`, or else that of the last request.
    static func journal(_ path: String?, for policy: ConfirmationPolicy) throws -> Journal {
        if let path, !path.contains("/"), path.contains(":"), !FileManager.default.fileExists(atPath: path) {
            guard let journal = RepairHistory().latest(of: try Target(path).endpoint.description) else {
                throw CommandError(
                    .unreadableInput,
                    localized: "no recent change had the target \(path). Specify the journal that the change printed."
                )
            }
            // A later change of the same cluster may have had another target, so the operator has to choose.
            throw CommandError(
                .usage,
                localized: "specify a journal instead of \(path). The last one with this target is \(journal.path)"
            )
        }
        if let path { return Journal(path: path) }
        let history = RepairHistory()
        guard let last = history.lastRequest else {
            throw CommandError(
                .unreadableInput,
                localized:
                    """
                    there is no journal of an earlier change in \
                    \(StateDirectory.url()?.path ?? "XDG_STATE_HOME"). Specify the journal: rcdoctor fix \
                    --resume FILE or --undo FILE
                    """
            )
        }
        guard let journal = last.journal else {
            let earlier = history.newest?.path ?? "FILE"
            if last.isUnknown {
                throw CommandError(
                    .fixFailed,
                    localized: "the last request could not be recorded. Specify a journal, such as \(earlier)"
                )
            }
            throw CommandError(
                .fixFailed,
                localized:
                    """
                    the last request (rcdoctor \(last.arguments ?? "fix")) changed nothing. For an earlier change, \
                    specify its journal, such as \(earlier)
                    """
            )
        }
        return try assume(Journal(path: journal), for: policy)
    }

    /// Returns a journal that the operator has not named; throws if another cluster may have been meant.
    private static func assume(_ journal: Journal, for policy: ConfirmationPolicy) throws -> Journal {
        // The caller reports a journal that can't be read.
        if let cluster = journal.cluster {
            try RecentClusters.requireNoOther(than: cluster, selectedBy: ShellWord.quoted(journal.path), for: policy)
        }
        return journal
    }
}
