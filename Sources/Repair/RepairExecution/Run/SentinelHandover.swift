import ClusterModel
import Deployment
import Gate
import Platform
import RESP
import RepairPlanning
import Samples

/// Runs SENTINEL FAILOVER without losing an acknowledged write.
///
/// Sentinel leaves the old master writable for about 11 seconds. So writes are paused, the replicas catch up, and the
/// old master becomes a replica before the pause ends. If rcdoctor is killed, a ``WriteFence`` outlasts the pause.
///
/// The COORDINATED option of Valkey 9.1.0 is not used. If Sentinel's user may not run FAILOVER and CLIENT PAUSE, it
/// returns OK, aborts, and blocks failovers for twice failover-timeout.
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
        let announced = try await connections.send(query, to: sentinel)
        let start = connections.clock.now
        if let refusal = try await begin() { return refusal }
        let result: RESPValue
        let successor: (node: NodeName, address: PeerAddress)
        do throws(RepairError) {
            successor = try await awaitPromotion(until: start + Self.promotionTimeout)
            let address = successor.address
            result = try await send(RESPCommand("REPLICAOF", .text(address.host), .number(address.port)))
        } catch {
            throw .handover(.leftPaused(master: plan.master, cause: error))
        }
        let wasAnnounced = announced.array?.map(\.string) == [successor.address.host, "\(successor.address.port)"]
        await releaseOldMaster()
        // Clients ask for the master's address only when they reconnect. Sentinel disconnects them when it demotes a
        // server, which it has no reason to do now.
        while !wasAnnounced, (try? await connections.send(query, to: sentinel)) == announced,
            connections.clock.now < start + Self.pause
        {
            await connections.clock.wait(for: .milliseconds(50))
        }
        for kind in ["normal", "pubsub"] { await sendOrWarn(RESPCommand("CLIENT", "KILL", "TYPE", .text(kind))) }
        return result
    }

    /// Pauses writes and requests the failover; returns the Sentinel's reply if that is a refusal.
    private func begin() async throws(RepairError) -> RESPValue? {
        if let choice = plan.choice { try await requireNoRival(to: choice) }
        do throws(RepairError) {
            try await pauseUntilCaughtUp()
        } catch {
            await releaseOldMaster()
            throw error
        }
        // Without a reply the Sentinel may have begun anyway, so only a refusal ends the pause.
        let reply = try? await connections.send(RESPCommand("SENTINEL", "FAILOVER", .text(group)), to: sentinel)
        guard let error = reply?.error, error.kind != .failoverInProgress else { return nil }
        await releaseOldMaster()
        return reply
    }

    private func raiseFence() async throws(RepairError) {
        guard let fence = plan.fence else { return }
        let replicas = ReplicationInfo(try await replicationInfo(of: plan.master))?.replicas ?? []
        for action in fence.installation(connectedReplicas: replicas.count { $0.state == "online" }) {
            try await send(connections.resolver.command(for: action.argv))
        }
    }

    /// Removes the fence, and ends the pause.
    private func releaseOldMaster() async {
        do throws(RepairError) {
            for action in plan.fence?.removal ?? [] { try await send(connections.resolver.command(for: action.argv)) }
        } catch {
            Warnings.report("\(plan.master) still has temporary min-replicas settings. Run rcdoctor fix", error: error)
        }
        await sendOrWarn(RESPCommand("CLIENT", "UNPAUSE"))
    }

    private func replicationInfo(of node: NodeName) async throws(RepairError) -> InfoText {
        InfoText(try await send(RESPCommand("INFO", "replication"), to: node).string ?? "")
    }

    private func requireNoRival(to choice: SentinelChoice) async throws(RepairError) {
        var priorities: [NodeName: Int] = [:]
        for node in choice.candidates {
            priorities[node] = try await replicationInfo(of: node).integer("slave_priority")
        }
        let entries = try await send(RESPCommand("SENTINEL", "SLAVES", .text(group)), to: sentinel).array ?? []
        if let rival = choice.rivals(
            among: entries.compactMap { SentinelEntry($0).map(MonitoredInstance.init) },
            priorities: priorities
        ).first {
            throw .handover(.rival(rival, of: choice.replica))
        }
    }

    private func pauseUntilCaughtUp() async throws(RepairError) {
        guard try await connections.conditions.holds(Condition(plan.master, kind: .isMaster)) else {
            throw .handover(.noLongerMaster(plan.master))
        }
        // On a master this changes nothing, and shows that REPLICAOF is neither renamed nor denied.
        try await send(RESPCommand("REPLICAOF", "NO", "ONE"))
        try await raiseFence()
        try await send(RESPCommand("CLIENT", "PAUSE", .number(Int(Self.pause.milliseconds)), "WRITE"))
        let deadline = connections.clock.now + plan.catchUpTimeout
        for replica in plan.successors.keys.sorted()
        where try await !connections.conditions.catchesUp(replica, with: plan.master, until: deadline) {
            throw .handover(
                .replicaLags(replica: replica, master: plan.master, timeout: plan.catchUpTimeout)
            )
        }
    }

    /// Returns the replica that has become a master.
    private func awaitPromotion(until deadline: ContinuousClock.Instant) async throws(RepairError) -> (
        NodeName, PeerAddress
    ) {
        while connections.clock.now < deadline {
            for (replica, address) in plan.successors
            where (try? await connections.conditions.holds(Condition(replica, kind: .isMaster))) == true {
                return (replica, address)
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
