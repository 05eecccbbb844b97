import ClusterModel
import Deployment
import Facts

/// Checks that a server which gets keys by planned work keeps them as well as their holder, and serves its clients.
///
/// The other checks compare what servers have in memory now. The differences that this check finds show only later: at
/// a restart, when memory runs out, or when another client connects. Whether the keys fit at all matters for repairs
/// too, so `SlotCheck` and `RoleCheck` judge that.
struct ReceiverCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        var refused: [ReceiverDifference] = []
        for transfer in effects.transfers {
            guard let comparison = ReceiverComparison(transfer, in: deployment) else { continue }
            for difference in comparison.differences {
                if difference.isRefused {
                    refused.append(difference)
                } else if comparison.restoresWrites {
                    verdict.warn(difference.text(in: language))
                } else {
                    verdict.markDestructive(because: difference.text(in: language))
                    verdict.receiverDifferences.append(difference)
                }
            }
            if let gaps = comparison.gaps { verdict.warn(gaps.text(in: language)) }
        }
        if !refused.isEmpty {
            verdict.refuse(.receiver(gate.objection(to: refused + verdict.receiverDifferences)))
        }
        for transfer in effects.transfers { verdict.refuse(refusedLogin(after: transfer, in: effects)) }
    }

    /// Why the keys would not reach a replica of their new shard.
    private func refusedLogin(after transfer: Effects.Transfer, in effects: Effects) -> GateRefusal? {
        let links: [(replica: NodeName, master: NodeName)]
        switch transfer.kind {
        case .promotion: return nil
        case .slots:
            let disconnected = copies.attachedReplicas(of: transfer.receiver).filter { $0.process?.linkIsUp == false }
            links = disconnected.map { ($0.node, transfer.receiver) }
        case .newReplica:
            links = effects.links.flatMap { link in
                // A new master has to sync from this replica after the first failover.
                let isNewShard = deployment[link.master]?.slots.isEmpty == true
                return [(link.replica, link.master)] + (isNewShard ? [(link.master, link.replica)] : [])
            }
        }
        let refusal = links.lazy.compactMap { deployment.login(.replication, from: $0, to: $1)?.refusal }.first
        return refusal.map(GateRefusal.authentication)
    }
}
