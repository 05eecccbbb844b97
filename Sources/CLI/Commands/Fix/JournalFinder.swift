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
    /// How many journals are searched, newest first.
    private static let searchLimit = 20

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

    /// The recent changes of a user's password, in any cluster.
    static func passwordRequests(for user: String) -> [PasswordRequest] {
        newestFirst().prefix(searchLimit).compactMap { journal in
            guard case .password(let request)? = readableState(of: journal)?.plan.maintenance else { return nil }
            return request.user == user ? request : nil
        }
    }

    /// Reads the progress of a repair; throws if there is nothing to resume.
    static func state(_ journal: Journal, commandLine: ConnectionArguments) throws -> JournalState {
        let state = try state(of: journal)
        let fix = state.plan.command(for: state.targets, options: commandLine.allOptions)
        if let number = state.harmfulStep {
            throw CommandError(
                .fixFailed,
                localized:
                    """
                    step \(number) of \(journal.path) made the cluster worse, so the repair can't be resumed. Create \
                    a new plan: \(fix)
                    """
            )
        }
        if state.isUndone {
            throw CommandError(
                .fixFailed,
                localized: "the repair in \(journal.path) was undone. Create a new plan: \(fix)"
            )
        }
        if state.isFinished {
            throw CommandError(
                .fixFailed,
                localized: "the repair in \(journal.path) was completed. There is nothing to resume."
            )
        }
        return state
    }

    /// Returns the journal at `path`, or else the newest unfinished one of the most recently repaired cluster.
    static func journalToResume(_ path: String?) throws -> Journal {
        let newest = try journal(path)
        guard path == nil, let state = try? JournalState(newest) else { return newest }
        return repairs(of: state.targets).first { $0.state.isResumable }?.journal ?? newest
    }

    /// The journal at the path, or else the newest journal in which a step was begun.
    static func journal(_ path: String?) throws -> Journal {
        if let path { return Journal(path: path) }
        // A repair that was refused before its first step also leaves a journal, which must not hide the journal of an
        // earlier repair.
        guard let newest = newestFirst().first(where: \.hasSteps) ?? newestFirst().first else {
            throw CommandError(
                .unreadableInput,
                localized:
                    """
                    there is no journal of an earlier repair in \
                    \(StateDirectory.url()?.path ?? "XDG_STATE_HOME"). Specify the journal: rcdoctor fix \
                    --resume FILE or --undo FILE
                    """
            )
        }
        return newest
    }

    /// The newest repair of one of these targets, if it was neither finished nor undone.
    static func unfinished(in examination: Examination) -> (journal: Journal, state: JournalState)? {
        repairs(of: examination.targets).first { !$0.state.cluster.isReplaced(in: examination) }
            .flatMap { $0.state.isResumable ? $0 : nil }
    }

    /// Adds what the journals of earlier repairs record about the examined nodes.
    static func addHistory(to examination: inout Examination) {
        let journals = Array(newestFirst().prefix(searchLimit))
        examination.failedSteps = Journal.failedSteps(in: journals, for: examination)
        examination.unfinishedHandBack = Journal.unfinishedHandBack(in: journals, for: examination)?.path
    }

    /// Nil for a journal without a plan and, with a warning, for one that can't be read.
    static func readableState(of journal: Journal) -> JournalState? {
        if let state = try? JournalState(journal) { return state }
        _ = withWarningOnFailure("an earlier repair can't be resumed or undone", do: journal.entries)
        return nil
    }

    /// Returns the readable journals that involve any of `targets`, newest first.
    private static func repairs(of targets: [String]) -> some Sequence<(journal: Journal, state: JournalState)> {
        newestFirst().prefix(searchLimit).lazy.compactMap { journal in
            guard let state = readableState(of: journal), !Set(state.targets).isDisjoint(with: targets) else {
                return nil
            }
            return (journal, state)
        }
    }

    private static func newestFirst() -> [Journal] {
        guard let directory = StateDirectory.url()?.appending(path: "journals") else { return [] }
        return StateDirectory.stems(in: directory, suffix: ".journal").reversed().map {
            Journal(path: directory.appending(path: $0 + ".journal").path)
        }
    }
}

/// Collects a running repair's journal and failures for the closing message.
final class RepairResultBox: Sendable {
    private let held = Mutex<Journal?>(nil)
    private let failures = Mutex<[(step: RepairStep, reason: String)]>([])
    private let option = Mutex<String?>(nil)

    /// The command-line option that lets a failed step finish.
    var neededOption: String? {
        get { option.withLock { $0 } }
        set { option.withLock { $0 = newValue } }
    }

    /// The failed steps, each with its error.
    var failed: [(step: RepairStep, reason: String)] {
        get { failures.withLock { $0 } }
        set { failures.withLock { $0 = newValue } }
    }

    var journal: Journal? {
        get { held.withLock { $0 } }
        set { held.withLock { $0 = newValue } }
    }
}
