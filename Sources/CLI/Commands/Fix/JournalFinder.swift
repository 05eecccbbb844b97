import ClusterModel
import Examination
import Foundation
import Localization
import Platform
import RepairExecution
import RepairPlanning

/// Finds the journals of earlier repairs, for `--resume` and `--undo`.
struct JournalFinder {
    /// Has an entry if the operator has named the cluster.
    let cluster: ClusterOptions
    let policy: ConfirmationPolicy

    /// Runs `work`, and rethrows any error with the exit status of unreadable input.
    static func reading<Value>(_ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }

    /// Returns the journal at `path`, or else the newest unfinished one of the named or the last repaired cluster.
    func journalToResume(_ path: String?) throws -> Journal {
        guard path == nil else { return try journal(path) }
        let history = RepairHistory()
        if let seeds = cluster.entry?.seeds, !seeds.isEmpty {
            let members = (seeds + ScanStore.neighbours(of: seeds)).map(\.description)
            if let own = history.latestResumable(among: members) { return own }
        }
        return try history.latestResumable.map(assume) ?? journal(nil)
    }

    /// Returns the journal at `path`, or else that of the last request.
    func journal(_ path: String?) throws -> Journal {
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
        return try assume(Journal(path: journal))
    }

    /// Returns a journal that the operator has not named; throws if another cluster may have been meant.
    private func assume(_ journal: Journal) throws -> Journal {
        // The caller reports a journal that can't be read, or that belongs to another cluster than the name.
        if let assumed = journal.cluster, cluster.entry?.seeds.isEmpty != false {
            try RecentClusters.requireNoOther(than: assumed, selectedBy: ShellWord.quoted(journal.path), for: policy)
        }
        return journal
    }
}
