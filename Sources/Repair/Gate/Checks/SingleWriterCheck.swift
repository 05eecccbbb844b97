import ClusterModel
import Deployment

/// Refuses to let a server accept writes while another one is known to acknowledge writes for the same data.
///
/// The writes of one of them would be lost. A server that is stopped or declared lost is not a running master.
struct SingleWriterCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        // A replica of a cluster redirects all writes.
        if let demoted = effects.demotedMaster, deployment.isOutsideCluster,
            deployment[demoted]?["replica-read-only"] == "no"
        {
            verdict.refuse(.writableAfterDemotion(demoted))
        }
        guard let writer = effects.writer else { return }
        let others = deployment.runningMasters.filter { $0 != writer.node && $0 != writer.predecessor }
        let rival = others.sorted().first { other in
            holdsSameData(other, as: writer.node) && !isFenced(other, against: writer.node)
        }
        guard let rival else { return }
        let isHandover = effects.promotion != nil && copies[writer.node].master == rival
        verdict.refuse(
            isHandover ? .unpausedMaster(rival, replica: writer.node) : .secondMaster(writer.node, master: rival)
        )
    }

    private func holdsSameData(_ other: NodeName, as node: NodeName) -> Bool {
        if !deployment.isOutsideCluster {
            guard let slots = deployment[node]?.slots, let otherSlots = deployment[other]?.slots else { return false }
            return !slots.intersection(otherSlots).isEmpty
        }
        let groups = Set(copies.sentinels.filter { $0.members.contains(node) }.map(\.group))
        // A server that two groups of Sentinels claim has to leave one of them.
        if groups.count > 1 { return false }
        if copies.chain(from: node).contains(other) { return true }
        let scanned = gate.scanned.copies
        if scanned.shard(of: node).contains(where: { $0.node == other }) { return true }
        let isInOtherGroup = copies.sentinels.contains { $0.members.contains(other) && !groups.contains($0.group) }
        if isInOtherGroup { return false }
        if copies[node].sharesReplicationID(with: copies[other]) || copies.wereLinked(node, and: other) { return true }
        // A master that has restarted from its AOF has no replication ID in common with its former replicas.
        guard deployment[node]?.lacksRequiredReplicas == true, scanned[node].master == nil else { return false }
        return scanned.attachedReplicas(of: node).isEmpty || deployment[other]?.hasBeenReplica == true
    }

    /// Whether the other master rejects all writes, and is not the one that clients should use.
    ///
    /// A pause is not a fence, because it expires.
    private func isFenced(_ other: NodeName, against node: NodeName) -> Bool {
        guard let server = deployment[other] else { return false }
        if !deployment.isOutsideCluster { return server.isClusterDown }
        let isSuccessor = deployment.runningMasters.contains(node) && deployment[node]?.hasBeenReplica == true
        return server.lacksRequiredReplicas && isSuccessor && copies[node].master != other
    }
}
