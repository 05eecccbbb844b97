import ClusterModel
import Derivations
import Facts
import RuleFormat

/// Checks that a shard has a working master after the action.
struct RoleCheck: SafetyCheck {
    let state: ClusterState

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        let node = effects.node
        if let promotion = effects.promotion { judge(promotion, into: &verdict) }
        verdict.pause = effects.replacedMaster.map(pause)
        guard copies[node].process?.isMaster == true else { return }
        if effects.savesReplicaRole { verdict.refuse(.startedAsMaster(node)) }
    }

    private func judge(_ promotion: Effects.Promotion, into verdict: inout Gate.Verdict) {
        verdict.refuse(memoryShortage(after: promotion).map(GateRefusal.memory))
        if let sentinel = promotion.sentinel { verdict.refuse(refusal(of: promotion, by: sentinel)) }
        // Without a vote, two masters may serve the same slots, unless the old one is lost or known to be stopped.
        let isMasterStopped = copies[promotion.replica].master.map { copies[$0].isStopped } == true
        if promotion.kind == .unilateral, state.facts.isCluster, state.facts.lost == nil, !isMasterStopped {
            verdict.raise(to: .destructive)
        }
    }

    private func memoryShortage(after promotion: Effects.Promotion) -> MemoryShortage? {
        let name = promotion.replica
        guard let replica = nodes[name] else { return nil }
        let master = copies[name].master.flatMap { nodes[$0] }
        if let eviction = replica.evictionAsMaster(name, replacing: master) { return eviction }
        // In an outage, a master that rejects writes is better than none.
        guard promotion.kind == .planned, let master else { return nil }
        return replica.rejectionAsMaster(name, replacing: master)
    }

    private func refusal(of promotion: Effects.Promotion, by sentinel: Copies.Sentinel) -> GateRefusal? {
        // Among replicas that are all in sync, the Sentinel's choice can't be predicted.
        let duplicate = state.facts.serversListedTwice(by: sentinel).first { server in
            promotion.kind == .planned || server == promotion.replica
        }
        if let duplicate { return .listedTwice(duplicate, sentinel: sentinel.node, group: sentinel.group) }
        // A Sentinel can promote over an open connection with an outdated password, but not without permissions.
        guard let login = state.login(.sentinelServer, from: sentinel.node, to: promotion.replica),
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
