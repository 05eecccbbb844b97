package import ClusterModel
import Deployment
import Diagnosis
package import Examination
package import Gate

/// Chooses the servers from which `rcdoctor backup` fetches the RDB file of each shard.
package struct BackupPlan: Sendable {
    package struct Source: Sendable {
        package let node: NodeName
        /// The servers of one host fork one after the other.
        package let host: String
    }

    package struct Shard: Sendable {
        package let master: NodeName
        /// All slots for a server outside a cluster.
        package let slots: SlotSet
        /// The servers to try in turn: the synced replicas, the master, and last those that the sync harms.
        package var sources: [Source] = []
        /// Why other servers of the shard must not fork.
        package var obstacles: [BackupObstacle] = []
    }

    package private(set) var shards: [Shard] = []
    /// What the backup will lack, whatever becomes of its transfers.
    package private(set) var gaps: [BackupObstacle]

    /// Whether some shard has no source, but would have one if the operator accepted what the sync does to it.
    package private(set) var needsConsent = false

    /// - Parameter allowsHarm: whether a server that the sync harms may be the last resort.
    package init(_ examination: Examination, allowsHarm: Bool = false) {
        let deployment = examination.deployment
        let foreign = ChangeScope.serversOfOtherGroups(in: examination)
        let masters = deployment.queried.filter { $0.isMasterWithData && !foreign.contains($0.name) }
        if deployment.isCluster {
            let uncovered = masters.reduce(SlotSet.all) { $0.subtracting($1.servedSlots) }
            gaps = uncovered.isEmpty ? [] : [.uncoveredSlots(uncovered)]
        } else {
            gaps = deployment.scan.shardMasters.filter { deployment.running($0) == nil && !foreign.contains($0) }
                .map(BackupObstacle.unqueriedMaster)
        }

        var transfers: [String: Int] = [:]
        for master in masters.sorted(by: {
            ($0.servedSlots.min() ?? .max, $0.name) < ($1.servedSlots.min() ?? .max, $1.name)
        }) {
            func source(_ node: Server) -> Source {
                Source(node: node.name, host: deployment.crowdedHost(of: node.name) ?? deployment.host(of: node))
            }
            let replicas = deployment.replicas(of: master.name).filter { deployment.mirrors($0) }
                .compactMap(deployment.running)
                .sorted { transfers[source($0).host, default: 0] < transfers[source($1).host, default: 0] }
            gaps += deployment.copies.attachedReplicas(of: master.name).filter {
                $0.process?.linkIsUp == false && deployment.copies[master.name].lacksWrites(of: $0)
            }.map { .writesOnlyOnReplica($0.node) }
            var shard = Shard(master: master.name, slots: master.servedSlots)
            let candidates = (replicas + [master]).map { (node: $0, effect: SyncEffect(on: $0, in: examination)) }
            func cost(of node: Server, _ effect: SyncEffect) -> Int {
                !effect.harms.isEmpty ? 3 : node.name == master.name ? 2 : effect.writesFile ? 1 : 0
            }
            var hasHarmedSource = false
            for (node, effect) in candidates.sorted(by: { cost(of: $0.node, $0.effect) < cost(of: $1.node, $1.effect) })
            {
                if let obstacle = deployment.obstacle(toForking: node) {
                    shard.obstacles.append(obstacle)
                } else if effect.harms.isEmpty || allowsHarm {
                    shard.sources.append(source(node))
                } else {
                    shard.obstacles += effect.harms
                    hasHarmedSource = true
                }
            }
            if hasHarmedSource, shard.sources.isEmpty { needsConsent = true }
            if let first = shard.sources.first { transfers[first.host, default: 0] += 1 }
            shards.append(shard)
        }
    }
}

extension Deployment {
    /// Whether a replica is connected, and nothing suggests that its keys differ from those of its master.
    fileprivate func mirrors(_ replica: NodeName) -> Bool {
        guard let process = copies[replica].process, let node = running(replica) else { return false }
        // Neither a replica's own writes and evictions, nor the commands that it has rejected, change its offset.
        let mayEvict =
            node["replica-ignore-maxmemory"] != "yes" && node.maxMemory != nil
        let master = copies[replica].master.map { copies[$0] }
        let hasOwnKeys =
            master.map { $0.position == copies[replica].position && $0.keys != copies[replica].keys } ?? false
        return process.linkIsUp && !process.isWritableReplica && !mayEvict && !node.hasRejectedReplicatedWrites
            && !hasOwnKeys
            && keyDeficit(of: replica) == nil
    }
}

extension Server {
    fileprivate var isMasterWithData: Bool {
        isExamined && !isSentinel && isMaster && (!servedSlots.isEmpty || hasKeys)
    }
}
