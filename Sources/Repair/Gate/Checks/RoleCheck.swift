import ClusterModel
import Deployment
import Facts
import RuleFormat

/// Checks that a shard has a working master after the action.
struct RoleCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        let node = effects.node
        if let promotion = effects.promotion { judge(promotion, into: &verdict) }
        if let promotion = effects.promotion, let address = promotion.listedAddress,
            mayListAnotherReplica(master: node, at: address, than: promotion.replica)
        {
            verdict.refuse(.ambiguousReplicaAddress(address, master: node))
        }
        verdict.pause = effects.replacedMaster.map(pause)
        guard copies[node].process?.isMaster == true else { return }
        if effects.savesReplicaRole { verdict.refuse(.startedAsMaster(node)) }
    }

    private func judge(_ promotion: Effects.Promotion, into verdict: inout Gate.Verdict) {
        verdict.refuse(memoryShortage(after: promotion).map(GateRefusal.memory))
        if let sentinel = promotion.sentinel { verdict.refuse(refusal(of: promotion, by: sentinel)) }
        // Without a vote, two masters may serve the same slots, unless the old one is lost or known to be stopped.
        let isMasterStopped = copies[promotion.replica].master.map { copies[$0].isStopped } == true
        if promotion.kind == .unilateral, !deployment.isOutsideCluster, deployment.scan.lost == nil, !isMasterStopped {
            verdict.raise(to: .destructive)
        }
    }

    /// Whether FAILOVER TO could wait for one replica and promote another.
    ///
    /// The master waits for the first replica that is listed under the address, and then promotes the server at that
    /// address, even if that server is behind. Seen on Redis 7.2.11 and 8.6.2, and on Valkey 9.1.0.
    private func mayListAnotherReplica(master: NodeName, at address: Endpoint, than successor: NodeName) -> Bool {
        let listed = deployment[master]?.listedReplicas ?? []
        if listed.count(where: { $0.ip == address.host && $0.port == address.port }) > 1 { return true }
        return copies.attachedReplicas(of: master).contains {
            $0.node != successor && announcedAddress(of: $0.node) == address
        }
    }

    private func announcedAddress(of replica: NodeName) -> Endpoint? {
        guard let own = replica.endpoint, let server = deployment[replica] else { return nil }
        let host = server["replica-announce-ip"] ?? ""
        let port = server.number(of: "replica-announce-port") ?? 0
        return Endpoint(host: host.isEmpty ? own.host : host, port: port == 0 ? own.port : port)
    }

    private func memoryShortage(after promotion: Effects.Promotion) -> MemoryShortage? {
        let name = promotion.replica
        guard let replica = deployment[name] else { return nil }
        let master = copies[name].master.flatMap { deployment[$0] }
        if let eviction = replica.evictionAsMaster(replacing: master) { return eviction }
        // In an outage, a master that rejects writes is better than none.
        guard promotion.kind == .planned, let master else { return nil }
        return replica.rejectionAsMaster(replacing: master)
    }

    private func refusal(of promotion: Effects.Promotion, by sentinel: Copies.Sentinel) -> GateRefusal? {
        // Among replicas that are all in sync, the Sentinel's choice can't be predicted.
        let duplicate = gate.scanned.serversListedTwice(by: sentinel).first { server in
            promotion.kind == .planned || server == promotion.replica
        }
        if let duplicate { return .listedTwice(duplicate, sentinel: sentinel.node, group: sentinel.group) }
        // A Sentinel can promote over an open connection with an outdated password, but not without permissions.
        guard let login = deployment.login(.sentinelServer, from: sentinel.node, to: promotion.replica),
            login.result == .noPermission, login.preventsFailover
        else { return nil }
        return login.refusal.map(GateRefusal.authentication)
    }

    /// A pause blocks a Sentinel's PUBLISH and the PINGs behind it, so it must end before down-after-milliseconds.
    private func pause(of master: NodeName) -> Gate.Pause {
        let limits = copies.sentinels.filter { $0.members.contains(master) }.map { $0.downAfterMilliseconds / 5 * 4 }
        return Gate.Pause(node: master, limit: .milliseconds(limits.reduce(60_000, min)))
    }
}
