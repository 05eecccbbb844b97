import ClusterModel
import Examination
import Foundation
import Localization
import Nodes
import Platform
import RepairExecution
import RepairPlanning
import Synchronization

/// Finds the journals of earlier repairs, for `--resume` and `--undo`.
enum JournalFinder {
    /// Reads the progress of a repair.
    static func state(of journal: Journal) throws -> JournalState {
        do {
            return try JournalState(journal)
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }

    /// Throws if the journal records a password change, which `fix` can't continue without the password files.
    ///
    /// - Parameter mode: `--resume` or `--undo`.
    static func requireNoPasswordChange(in journal: Journal, mode: String, commandLine: ConnectionArguments) throws {
        guard let plan = try? JournalState(journal).plan, case .password = plan.maintenance else { return }
        let command = plan.command(mode, journal: journal.path, options: commandLine.allOptions)
        throw CommandError(.usage, localized: "the journal records a password change. Use this command: \(command)")
    }

    /// Returns the journal at `path`, or else the newest unfinished one of the most recently repaired cluster.
    static func journalToResume(_ path: String?, for policy: ConfirmationPolicy) throws -> Journal {
        if path == nil, let resumable = RepairHistory().latestResumable { return try assume(resumable, for: policy) }
        return try journal(path, for: policy)
    }

    /// The journal at the path, or else the newest journal in which a step was begun.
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
        guard let newest = RepairHistory().latest else {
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
        return try assume(newest, for: policy)
    }

    /// Returns a journal that the operator has not named; throws if another cluster may have been meant.
    private static func assume(_ journal: Journal, for policy: ConfirmationPolicy) throws -> Journal {
        // The caller reports a journal that can't be read.
        if let cluster = try? RepairUndo(journal).cluster {
            try RecentClusters.requireNoOther(than: cluster, selectedBy: ShellWord.quoted(journal.path), for: policy)
        }
        return journal
    }
}

/// Collects a running repair's journal and failures for the closing message.
final class RepairResultBox: Sendable {
    private let held = Mutex<Journal?>(nil)
    private let failures = Mutex<[(step: RepairStep, reason: RepairError)]>([])
    private let option = Mutex<RepairOptions.Name?>(nil)

    /// The command-line option that lets a failed step finish.
    var neededOption: RepairOptions.Name? {
        get { option.withLock { $0 } }
        set { option.withLock { $0 = newValue } }
    }

    /// The failed steps, each with its error.
    var failed: [(step: RepairStep, reason: RepairError)] {
        get { failures.withLock { $0 } }
        set { failures.withLock { $0 = newValue } }
    }

    var journal: Journal? {
        get { held.withLock { $0 } }
        set { held.withLock { $0 = newValue } }
    }
}
