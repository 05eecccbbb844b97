import ClusterModel
import Gate
import Platform
import RESP
import RepairPlanning

/// Ends a FAILOVER whose handshake has stalled, which leaves a replication group without a master.
///
/// The command's TIMEOUT covers only the wait for the offset. After that, the old master is a replica, and asks the
/// target to promote itself with `PSYNC … FAILOVER`. FAILOVER ABORT does not withdraw a request that is already on its
/// way (`abortFailover` in `replication.c`), so the old master stays paused until the target can no longer receive it.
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
    /// How long the old master stays paused if the target's role remains unknown; enough for the operator to react.
    static let pause: Duration = .seconds(600)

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
            guard let handshake = await connections.replication(of: master), handshake.isInFailoverHandshake else {
                return .notStalled
            }
            // A silent target may have been promoted, and may have taken writes, before it stopped responding.
            guard let before = await connections.replication(of: target) else {
                return .failed(.failoverTargetSilent(master: master, target: target))
            }
            if before.role == .master { return .promoted }
            do throws(RepairError) {
                return try await abort(handshake)
            } catch {
                return .failed(.failed(cause: error))
            }
        }
    }

    /// Aborts the failover, and demotes the old master again if the target has been promoted nevertheless.
    ///
    /// - Parameter handshake: the state of the old master before the abort.
    private func abort(_ handshake: ReplicationInfo) async throws(RepairError) -> Outcome {
        let unpause = RESPCommand("CLIENT", "UNPAUSE")
        // On Redis 6.2, the abort also ends an earlier CLIENT PAUSE, so the pause follows it in one transaction.
        let pause = RESPCommand("CLIENT", "PAUSE", .number(Int(Self.pause.milliseconds)), "WRITE")
        if let error = try await connections.sendTransaction([Self.command, pause], to: master).error {
            try await send(unpause, to: master)
            throw .node(.rejected(master, command: Self.command.description, reply: error))
        }
        guard let after = await finalStateOfTarget() else {
            return .failed(.failoverAbortUnconfirmed(master: master, target: target))
        }
        // A target that has restarted may be an empty master, which the old master must not follow.
        let wasPromoted = after.role == .master && after.previousReplicationID == handshake.replicationID
        if wasPromoted, let host = handshake.masterHost, let port = handshake.masterPort {
            try await send(RESPCommand("REPLICAOF", .text(host), .number(port)), to: master)
        }
        try await send(unpause, to: master)
        return wasPromoted ? .promoted : .failed(.failoverAborted(master: master))
    }

    /// Closes the target's end of the handshake, and returns the state of the target; nil if either fails.
    ///
    /// The old master's kernel keeps retransmitting the request, so waiting is not enough. Any other server whose
    /// handshake is closed as well simply reconnects.
    private func finalStateOfTarget() async -> ReplicationInfo? {
        do {
            let list = try await send(RESPCommand("CLIENT", "LIST", "TYPE", "normal"), to: target)
            let handshakes = ClientLine.parse(list.string ?? "").filter { $0["cmd"] == "replconf" }
            for id in handshakes.compactMap({ $0.integer("id") }) {
                try await send(RESPCommand("CLIENT", "KILL", "ID", .number(id)), to: target)
            }
        } catch {
            Warnings.report("the handshake of the failover can't be closed on \(target)", error: error)
            return nil
        }
        return await connections.replication(of: target)
    }

    @discardableResult
    private func send(_ command: RESPCommand, to node: NodeName) async throws(RepairError) -> RESPValue {
        let reply = try await connections.send(command, to: node)
        if let error = reply.error { throw .node(.rejected(node, command: command.description, reply: error)) }
        return reply
    }
}
