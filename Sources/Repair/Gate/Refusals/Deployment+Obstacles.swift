package import ClusterModel
package import Deployment
import Facts

/// The answers of the model, as reasons to refuse planned work.
extension Deployment {
    /// What keeps the shards from being healthy, apart from findings.
    var serviceObstacles: [ServiceObstacle] {
        let silent = scan.shardMasters.compactMap(failure)
        guard silent.isEmpty else { return silent }
        guard !scan.shardMasters.isEmpty else { return [.noMaster] }
        // These masters still respond, but are about to depend on their replicas.
        let departures: [ServiceObstacle] = scan.shardMasters.compactMap(running).compactMap {
            $0.isShuttingDown ? .shuttingDown($0.name) : $0.isFailingOver ? .unfinishedFailover($0.name) : nil
        }
        return departures + (isCluster ? clusterObstacles : sentinelObstacles)
    }

    private var clusterObstacles: [ServiceObstacle] {
        var claimed = SlotSet()
        var disputed = SlotSet()
        for master in clusterMembers.isEmpty ? clusterMasters : masters {
            disputed.formUnion(claimed.intersection(master.slots))
            claimed.formUnion(master.slots)
        }
        guard claimed == .all else { return [.uncoveredSlots(count: HashSlot.count - claimed.count)] }
        // A node that has just joined may not have learned all slots yet, but no client depends on it.
        let active = clusterMembers.filter { !$0.isClusterMaster || !$0.slots.isEmpty }
        if let node = active.first(where: { $0.clusterInfo?.state != "ok" }) { return [.clusterDown(node.name)] }
        return (disputed.isEmpty ? [] : [.disputedSlots(disputed)])
            + scan.migratingNodes.map { .unfinishedMigration($0) }
            + suspectedMasters.map { .suspectedMaster($0) }
    }

    private var sentinelObstacles: [ServiceObstacle] {
        if copies.sentinels.isEmpty { return showsSentinels(at: servers) ? [.unqueriedSentinels] : [] }
        let unsettled = copies.sentinels.first {
            group(of: $0)?.master.isUnflaggedMaster != true || !scan.shardMasters.contains($0.master)
        }
        return unsettled.map { [.unsettledSentinel($0.node, group: $0.group)] } ?? []
    }

    /// Why a node could not be examined; nil if the node has responded.
    package func failure(of node: NodeName) -> ServiceObstacle? {
        if isRunning(node) { return nil }
        return isStopped(node)
            ? .stopped(node) : .unexamined(node, state: queried.first { $0.name == node }?.connection ?? .unreachable)
    }

    /// Why a replica is not fully synced with its master; nil if it is.
    package func syncObstacle(of replica: NodeName) -> ServiceObstacle? {
        if let failure = failure(of: replica) { return failure }
        guard let lag = lag(of: replica) else { return .notSynced(replica) }
        return lag.isNormal ? nil : .lagging(replica, bytes: lag.bytes, lag: lag.silence)
    }

    /// What a restarted replica is still waiting for: its sync, or discovery by the nodes that would elect it.
    package func delay(of replica: NodeName) -> ServiceObstacle? {
        syncObstacle(of: replica) ?? voter(unawareOf: replica).map { .unlistedReplica(replica, voter: $0) }
    }

    func contentObstacle(of replica: NodeName) -> ServiceObstacle? {
        switch keyDeficit(of: replica) {
        case .missing(let count): .missingKeys(replica, count: count)
        case .evicted(let count): .evictedKeys(replica, count: count)
        case nil: nil
        }
    }

    /// Why `master` would refuse writes if it had only these replicas.
    package func writeObstacle(of master: Server, replicas: some Sequence<NodeName>) -> ServiceObstacle? {
        guard let required = master.requiredReplicas else { return nil }
        guard master["min-replicas-to-write"] != nil else { return .unknownMinReplicas(master.name) }
        let good = goodReplicaCount(among: replicas, for: master)
        let isRefused = master.refusalsAsMaster(goodReplicas: good).contains(.tooFewReplicas)
        return isRefused ? .tooFewReplicas(master.name, required: required, remaining: good) : nil
    }
}
