import ClusterModel
import Platform
import RESP
import RepairPlanning

/// Ends a FAILOVER whose handshake has stalled, which leaves a replication group without a master.
///
/// The command's TIMEOUT covers only the wait for the offset. After that, the old master is a replica, and asks the
/// target to promote itself with `PSYNC … FAILOVER`. FAILOVER ABORT does not withdraw a request that is already on its
/// way (`abortFailover` in `replication.c`), so the old master stays paused until the target has shown its role.
struct FailoverAbort: Sendable {
    enum Outcome: Sendable {
        /// The old master is in no handshake, or can't be queried.
        case notStalled
        /// The target has become the master after all, and the old master follows it.
        case promoted
        /// The failover has failed; the value describes the state of the group.
        case failed(Rollback)
    }

    static let command = RESPCommand("FAILOVER", "ABORT")

    /// The time for a request of the old master to reach the target.
    private static let transitTime: Duration = .seconds(1)
    private static let queryTimeout: Duration = .seconds(3)
    /// Longer than `transitTime`, two queries of the target, and one command to the old master.
    private static let pause: Duration = .seconds(15)

    private let master: NodeName
    private let target: NodeName
    private let connections: RepairConnections

    /// Nil unless the step is a FAILOVER.
    init?(of step: RepairStep, connections: RepairConnections) {
        guard case .switchOver = step.action,
            let targetIsMaster = step.verification.checks.first(where: { $0.kind == .isMaster })
        else { return nil }
        master = step.node
        target = targetIsMaster.node
        self.connections = connections
    }

    func run() async -> Outcome {
        await Uninterruptible.run {
            guard let handshake = await replication(of: master), handshake.isInFailoverHandshake,
                let host = handshake.masterHost, let port = handshake.masterPort
            else { return .notStalled }
            switch await replication(of: target)?.role {
            case .master?: return .promoted
            // The target may have been promoted, and may have taken writes, before it stopped responding.
            case nil: return .failed(noMaster)
            default: break
            }
            do throws(RepairError) {
                return try await abort(following: RESPCommand("REPLICAOF", .text(host), .number(port)))
            } catch {
                return .failed(.failed(cause: error))
            }
        }
    }

    private var noMaster: Rollback { .failoverTargetSilent(master: master, target: target) }

    /// Aborts the failover, and demotes the old master again unless the target has remained a replica.
    ///
    /// - Parameter demotion: the command that makes the old master a replica of the target.
    private func abort(following demotion: RESPCommand) async throws(RepairError) -> Outcome {
        // On Redis 6.2, the abort also ends an earlier CLIENT PAUSE, so the pause follows it in one transaction.
        let pause = RESPCommand("CLIENT", "PAUSE", .number(Int(Self.pause.milliseconds)), "WRITE")
        let reply = try await connections.sendTransaction([Self.command, pause], to: master)
        let outcome: Outcome
        if let error = reply.error {
            outcome = .failed(.failed(cause: .node(.rejected(master, command: Self.command.description, reply: error))))
        } else {
            switch await settledRoleOfTarget() {
            case .master?:
                try await send(demotion)
                outcome = .promoted
            case nil:
                try await send(demotion)
                outcome = .failed(noMaster)
            default:
                outcome = .failed(.failoverAborted(master: master))
            }
        }
        try await send(RESPCommand("CLIENT", "UNPAUSE"))
        return outcome
    }

    /// The role of the target once it has read all that the old master has sent; nil if it does not respond.
    private func settledRoleOfTarget() async -> Role? {
        await connections.clock.wait(for: Self.transitTime)
        // A server that has been blocked may answer the first query before it reads the old master's connection.
        guard await replication(of: target) != nil else { return nil }
        return await replication(of: target)?.role
    }

    private func replication(of node: NodeName) async -> ReplicationInfo? {
        await connections.replication(of: node, within: Self.queryTimeout)
    }

    private func send(_ command: RESPCommand) async throws(RepairError) {
        if let error = try await connections.send(command, to: master).error {
            throw .node(.rejected(master, command: command.description, reply: error))
        }
    }
}
