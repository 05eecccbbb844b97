import ClusterModel
import Deployment
import Localization

/// Checks that no keys are deleted, hidden or brought back when slots or members change.
struct SlotCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        let node = effects.node
        if let met = effects.metNode { verdict.refuse(lossByJoining(node, to: met) ?? lossByJoining(met, to: node)) }
        switch effects.slotChange {
        case .assigned(let slots, let owner): verdict.refuse(objection(toGiving: slots, to: owner))
        case .unassigned(let slots): verdict.refuse(objection(toUnassigning: slots))
        case .closed(let slots): verdict.refuse(slots.lazy.compactMap { objection(toClosing: $0, at: node) }.first)
        case .moved(let move): judge(move, into: &verdict)
        case .claimed, nil: break
        }
    }

    /// Why adding a lone node may merge two clusters: a former cluster that still lists the node accepts its gossip.
    func lossByJoining(_ node: NodeName, to member: NodeName) -> GateRefusal? {
        guard let lone = deployment[node], let id = lone.clusterID, lone.hasBeenMember, !lone.knowsOthers,
            let memberID = deployment[member]?.clusterID,
            !deployment.responders.contains(where: { $0.knows(memberID) && $0.knows(id) })
        else { return nil }
        return .mayMergeClusters(node)
    }

    private func objection(toGiving slots: SlotSet, to owner: NodeName) -> GateRefusal? {
        // An isolated node does not learn of the new owner.
        for other in deployment.clusterMasters where other.name != owner && other.knowsOthers {
            let name = other.name
            let claimed = other.slots.intersection(slots)
            if let keys = other.keys(in: claimed), keys > 0 {
                return .slots(.reassignmentDeletesKeys(name, keys: keys, slots: claimed))
            }
            let ownerHiddenKeys = deployment[owner]?.hiddenKeys ?? 0
            // Hidden keys reappear on the new owner; on other nodes they stay hidden until a restart deletes them.
            if other.mayHideKeys(in: slots), ownerHiddenKeys == 0 {
                return .slots(.hiddenKeys(name, keys: other.hiddenKeys))
            }
        }
        return nil
    }

    private func objection(toUnassigning slots: SlotSet) -> GateRefusal? {
        deployment.clusterMasters.lazy.compactMap { owner in
            let own = owner.slots.intersection(slots)
            guard !own.isEmpty, owner.keys(in: own) != 0 else { return nil }
            return .slots(.unassignmentHidesKeys(owner.name, slots: own))
        }.first
    }

    private func objection(toClosing slot: Int, at node: NodeName) -> GateRefusal? {
        let isOwner = deployment[node]?.slots.contains(slot) == true
        for other in deployment.clusterMasters where !other.slots.contains(slot) && (isOwner || other.name == node) {
            let name = other.name
            if other.mayHideKeys(in: SlotSet(range: slot...slot)) {
                return .slots(.hiddenKeys(name, keys: other.hiddenKeys))
            }
            if let keys = other.counts[slot], keys > 0 {
                return .slots(.closingHidesKeys(name, keys: keys, slot: slot))
            }
        }
        return nil
    }

    private func judge(_ move: SlotMove, into verdict: inout Gate.Verdict) {
        let source = move.source.node
        let target = move.target.node
        guard let from = deployment[source], let to = deployment[target] else { return }
        if move.kind == .keys, to.knows(move.source.id), !from.knows(move.target.id) {
            verdict.refuse(.slots(.differentClusters(source: source, target: target)))
        }
        let keys =
            from.keys(in: move.slots) ?? deployment.scan.slotSizes?.keys(in: move.slots)
            ?? from.estimatedKeys(in: move.slots)
        if keys > 0 || move.kind == .slots {
            verdict.refuse(LinkCheck(gate: gate).formatIncompatibility(from: source, at: target))
        }
        if move.kind == .slots, to.migratesAtomically(from: from) {
            verdict.warn(language.localized("\(source) forks for an atomic slot migration"))
        } else if let bytes = deployment.scan.slotSizes?.largestKeyBytes(in: move.slots) {
            let timeouts = deployment.responders.compactMap { $0.number(of: "cluster-node-timeout") }
            let key = OversizedKey(bytes: bytes, on: source, nodeTimeout: .milliseconds(timeouts.min() ?? 15_000))
            verdict.refuse(key.map { .slots(.oversizedKey($0)) })
        }
        guard keys > 0 else { return }
        let bytes = keys.times(from.bytesPerKey(in: move.slots, measured: deployment.scan.slotSizes))
        verdict.refuse(to.memoryShortage(for: bytes).map(GateRefusal.memory))
        if !to.showsMemoryLimit {
            verdict.markDestructive(
                because: language.localized("The maxmemory of \(target) is unknown, so the migration may evict keys.")
            )
        }
        guard move.kind == .keys else { return }
        let origin: String
        if !to.knows(move.source.id) {
            origin = "\(source) is not in the same cluster as \(target)"
        } else if !from.slots.isEmpty, from.slots.subtracting(to.slots).isEmpty {
            origin = "\(source) has been replaced by \(target) as the master of its shard"
        } else if let process = copies[source].process, [.rdb, .aof].contains(process.loaded), !process.hasImported {
            origin = "\(source) loaded these keys from a file that may be outdated"
        } else if to.mayHaveDeletedKeys(in: from.occupiedSlots(among: move.slots), heldBy: from) {
            origin = "Clients can't reach these keys on \(source), and may have deleted keys on \(target)"
        } else {
            return
        }
        verdict.markDestructive(
            because: "\(origin). Moving its \(keys.plural("key")) to \(target) would restore any that clients have "
                + "since deleted."
        )
    }
}
