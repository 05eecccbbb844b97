import ArgumentParser
import Examination
import Foundation
import Localization
import Nodes
import Platform
import RepairExecution
import RepairPlanning

/// Shared setup for every repair: a place for journals, the locks, Ctrl-C, and the exit status.
struct RepairSession {
    let access: ClusterAccess

    static func stateDirectory() throws -> URL {
        guard let state = StateDirectory.url() else {
            throw CommandError(
                .fixFailed,
                localized:
                    "neither XDG_STATE_HOME nor HOME is set, so the journal can't be written. Nothing was changed."
            )
        }
        return state
    }

    /// Asks for confirmation, and examines the cluster again after a prompt, which may have been open for minutes.
    ///
    /// - Returns: the new examination; nil if an option made the prompt unnecessary.
    static func confirm(_ consent: Consent, asking: () throws -> Bool, reexamine: () async throws -> Examination)
        async throws -> Examination?
    {
        guard try asking() else { return nil }
        let now = try await reexamine()
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        guard let change = consent.change(in: now) else { return now }
        throw CommandError(
            .fixFailed,
            localized:
                """
                the servers have changed since the plan was shown. \(lines: change.text(in: .current)) Run the command \
                again. Nothing was changed.
                """
        )
    }

    /// Runs the work with the host lock and the cluster lock; releases both afterwards.
    ///
    /// Ctrl-C cancels the work, which lets the current step finish, so that nothing stays half done.
    func withLocks(for examination: Examination, work: @escaping @Sendable () async throws -> Bool) async throws -> Bool
    {
        Output.ignoreBrokenPipe()
        let directory = try Self.stateDirectory()
        let locks: RepairLocks
        do {
            locks = try await RepairLocks.acquire(for: examination, access: access, stateDirectory: directory)
        } catch {
            let failure = CommandError(.fixFailed, "\(error)")
            if case RepairError.lock(let reason) = error, reason.isHeldByAnotherRun { throw failure.temporary }
            throw failure
        }
        let task = locks.start(work)
        let interrupt = InterruptHandler { task.cancel() }
        let result = await task.result
        interrupt.end()
        await locks.release()
        do {
            return try result.get()
        } catch let error as JournalError {
            throw CommandError(.fixFailed, "\(error)")
        }
    }

    /// Runs a planner or a check before the first step, and rethrows its refusal.
    static func refusing<Value>(_ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw refusal(error)
        }
    }

    static func refusal(_ error: any Error) -> CommandError { refusal(because: "\(error)") }

    static func refusal(because reason: String) -> CommandError {
        // A command must stay alone on its line.
        let endsWithCommand = reason.split(separator: "\n").dropFirst().last?.hasPrefix("  ") == true
        guard endsWithCommand else {
            return CommandError(.fixFailed, localized: "\(lines: reason) Nothing was changed.")
        }
        return CommandError(.fixFailed, localized: "\(lines: reason)\nNothing was changed.")
    }

    /// Runs `work`, and rethrows any error with the exit status of a failed repair.
    static func mappingErrors<Value: ~Copyable>(_ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw CommandError(.fixFailed, "\(error)")
        }
    }
}
