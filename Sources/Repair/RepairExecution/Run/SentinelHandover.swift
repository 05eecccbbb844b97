import ClusterModel
import Nodes
import Platform
import RESP
import RepairPlanning

/// Runs SENTINEL FAILOVER without losing an acknowledged write.
///
/// Sentinel leaves the old master writable for about 11 seconds. So writes are paused, the replicas catch up, and the
/// old master becomes a replica before the pause ends.
struct SentinelHandover {
    private static let pause: Duration = .seconds(30)
    /// A Sentinel gives up a promotion only after failover-timeout, but usually needs a fraction of a second.
    private static let promotionTimeout: Duration = .seconds(20)

    let plan: RepairStep.Handover
    let sentinel: NodeName
    let group: String
    let connections: RepairConnections

    /// Returns the Sentinel's reply; after an error reply, nothing has changed.
    func run() async throws(RepairError) -> RESPValue {
        // An interruption must not leave two masters.
        try await Uninterruptible.run { () throws(RepairError) in try await handOver() }
    }

    private func handOver() async throws(RepairError) -> RESPValue {
        let query = RESPCommand("SENTINEL", "GET-MASTER-ADDR-BY-NAME", .text(group))
        let oldAddress = try await connections.send(query, to: sentinel)
        if let choice = plan.choice { try await requireNoRival(to: choice) }
        let start = connections.clock.now
        do throws(RepairError) {
            try await pauseUntilCaughtUp()
        } catch {
            await sendOrWarn(RESPCommand("CLIENT", "UNPAUSE"))
            throw error
        }
        // Without a reply the Sentinel may have begun anyway, so only a refusal ends the pause.
        let reply = try? await connections.send(RESPCommand("SENTINEL", "FAILOVER", .text(group)), to: sentinel)
        if let reply, let error = reply.error, error.kind != .failoverInProgress {
            await sendOrWarn(RESPCommand("CLIENT", "UNPAUSE"))
            return reply
        }
        let result: RESPValue
        do throws(RepairError) {
            let successor = try await awaitPromotion(until: start + Self.promotionTimeout)
            result = try await send(RESPCommand("REPLICAOF", .text(successor.host), .number(successor.port)))
        } catch {
            throw .handover(.leftPaused(master: plan.master, cause: error))
        }
        await sendOrWarn(RESPCommand("CLIENT", "UNPAUSE"))
        // Clients ask for the master's address only when they reconnect. Sentinel disconnects them when it demotes a
        // server, which it has no reason to do now.
        while (try? await connections.send(query, to: sentinel)) == oldAddress,
            connections.clock.now < start + Self.pause
        {
            await connections.clock.wait(for: .milliseconds(50))
        }
        for kind in ["normal", "pubsub"] { await sendOrWarn(RESPCommand("CLIENT", "KILL", "TYPE", .text(kind))) }
        return result
    }

    private func requireNoRival(to choice: SentinelChoice) async throws(RepairError) {
        var priorities: [NodeName: Int] = [:]
        for node in choice.candidates {
            let info = try await send(RESPCommand("INFO", "replication"), to: node)
            priorities[node] = InfoText(info.string ?? "")["slave_priority"].flatMap { Int($0) }
        }
        let entries = try await send(RESPCommand("SENTINEL", "SLAVES", .text(group)), to: sentinel).array ?? []
        if let rival = choice.rivals(among: entries.compactMap { SentinelEntry($0) }, priorities: priorities).first {
            throw .handover(.rival(rival, of: choice.replica))
        }
    }

    private func pauseUntilCaughtUp() async throws(RepairError) {
        guard try await connections.holds(Condition(plan.master, kind: .isMaster)) else {
            throw .handover(.noLongerMaster(plan.master))
        }
        // On a master this changes nothing, and shows that REPLICAOF is neither renamed nor denied.
        try await send(RESPCommand("REPLICAOF", "NO", "ONE"))
        try await send(RESPCommand("CLIENT", "PAUSE", .number(Int(Self.pause.milliseconds)), "WRITE"))
        let deadline = connections.clock.now + plan.catchUpTimeout
        for replica in plan.successors.keys.sorted()
        where try await !connections.catchesUp(replica, with: plan.master, until: deadline) {
            throw .handover(
                .replicaLags(replica: replica, master: plan.master, timeout: plan.catchUpTimeout)
            )
        }
    }

    /// Returns the address of the replica that has become a master.
    private func awaitPromotion(until deadline: ContinuousClock.Instant) async throws(RepairError) -> PeerAddress {
        while connections.clock.now < deadline {
            for (replica, address) in plan.successors
            where (try? await connections.holds(Condition(replica, kind: .isMaster))) == true {
                return address
            }
            await connections.clock.wait(for: .milliseconds(10))
        }
        throw .handover(.noPromotion(sentinel: sentinel))
    }

    /// Sends a command, by default to the old master, and throws on an error reply.
    @discardableResult
    private func send(_ command: RESPCommand, to node: NodeName? = nil) async throws(RepairError) -> RESPValue {
        let node = node ?? plan.master
        let reply = try await connections.send(command, to: node)
        if let error = reply.error { throw .node(.rejected(node, command: command.description, reply: error)) }
        return reply
    }

    private func sendOrWarn(_ command: RESPCommand) async {
        do {
            try await send(command)
        } catch {
            Warnings.report("run \(command) on \(plan.master) manually", error: error)
        }
    }
}
