import ArgumentParser
import ClusterModel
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
                the servers have changed since the plan was shown. \(change) Run the command again. Nothing was \
                changed.
                """
        )
    }

    /// Runs the work with the host lock and the cluster lock; releases both afterwards.
    ///
    /// Ctrl-C cancels the work, which lets the current step finish, so that nothing stays half done.
    func withLocks(for examination: Examination, work: @escaping @Sendable () async throws -> Bool) async throws -> Bool
    {
        Output.ignoreBrokenPipe()
        let members = examination.sample.nodes.compactMap(\.id?.text)
        let directory = try Self.stateDirectory().appending(path: "locks")
        let host = try Self.mappingErrors { try LocalLock.acquire(cluster: members, in: directory) }
        let cluster: ClusterLock
        do {
            cluster = try await ClusterLock.acquire(access: access, examination: examination)
        } catch {
            throw CommandError(.fixFailed, "\(error)")
        }
        let task = ClusterLock.$current.withValue(cluster) { Task { try await work() } }
        let interrupt = InterruptHandler { task.cancel() }
        let result = await task.result
        interrupt.end()
        await cluster.release()
        _ = consume host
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
            throw CommandError(.fixFailed, localized: "\(error) Nothing was changed.")
        }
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

extension ClusterIdentity {
    /// Throws if the file at `path` was made for a different set of nodes.
    func requireMatch(in examination: Examination, for path: String) throws {
        guard isReplaced(in: examination) else { return }
        let name = examination.targets.joined(separator: " ")
        let command = examination.sample.commandLine.command("fix", arguments: [name])
        throw CommandError(
            .fixFailed,
            localized:
                """
                \(path) was not created for the nodes that now run at \(name). Create a new plan: \
                \(command). Nothing was changed.
                """
        )
    }
}
