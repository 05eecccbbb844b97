import ClusterModel
import Examination
import Foundation
import Nodes
import Platform
import RepairExecution
import RepairPlanning

/// Shared setup for every repair: a place for journals, the locks, Ctrl-C, and the exit status.
struct RepairSession {
    let access: ClusterAccess

    static func stateFolder() throws -> URL {
        guard let state = StateFolder.url() else {
            throw Failure(
                .fixFailed,
                "neither XDG_STATE_HOME nor HOME is set, so no journal can be kept. Nothing was changed.",
                "XDG_STATE_HOME 和 HOME 都没有设置，无法保存修复日志。未做任何改动。"
            )
        }
        return state
    }

    /// Runs the work with this machine's lock and the cluster's; releases both afterwards.
    ///
    /// Ctrl-C cancels the work, which lets the current step finish, so that nothing stays half done.
    func operate(_ examination: Examination, _ work: @escaping @Sendable () async throws -> Bool) async throws -> Bool {
        Output.outliveReader()
        let members = examination.sample.nodes.compactMap(\.id?.text)
        let folder = try Self.stateFolder().appending(path: "locks")
        let machine = try Self.prepared { try MachineLock.take(cluster: members, in: folder) }
        let cluster: ClusterLock
        do {
            cluster = try await ClusterLock.take(access: access, examination: examination)
        } catch {
            throw Failure(.fixFailed, "\(error)")
        }
        let task = Task { try await work() }
        let interrupt = Interrupt { task.cancel() }
        let result = await task.result
        interrupt.end()
        await cluster.release()
        _ = consume machine
        do {
            return try result.get()
        } catch let error as JournalError {
            throw Failure(.fixFailed, "\(error)")
        }
    }

    /// What must be in place before the first step; if it is not, nothing is changed.
    static func prepared<Value: ~Copyable>(_ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw Failure(.fixFailed, "\(error)")
        }
    }
}

extension ClusterIdentity {
    /// Refuses to use a file on other nodes than those that it was made for.
    func require(in examination: Examination, for path: String) throws {
        guard isReplaced(in: examination) else { return }
        let name = examination.targets.joined(separator: " ")
        throw Failure(
            .fixFailed,
            "\(path) was made for other nodes than those that run at \(name) now. Make a new plan: rcdoctor fix \(name). Nothing was changed.",
            "\(path) 针对的不是现在运行于 \(name) 的节点。请重新制定计划：rcdoctor fix \(name)。未做任何改动。"
        )
    }
}
