package import ClusterModel
import Deployment
import Facts
import Localization

/// Verdicts on stopping nodes, which `ok-to-stop` prints, and which advice and upgrades must pass too.
extension Gate {
    /// Whether some nodes can be stopped together now, without a failover, a loss of service or a loss of data.
    ///
    /// - Parameter restart: what is known to be saved without reading the files; nil if the nodes will stay stopped.
    package func evaluateStop(of nodes: [NodeName], restart: [NodeName: Set<SavedPart>]? = nil) -> Verdict {
        var verdict = Verdict()
        verdict.refusals = obstaclesToPlannedWork.map(GateRefusal.service)
        guard verdict.refusal == nil else { return verdict }
        let masters = deployment.scan.shardMasters.filter(nodes.contains)
        // Other drains have cleared their nodes, which may therefore stop at the same time.
        let stopped = deployment.scan.leasedNodes.union(nodes)
        verdict.refusals = masters.map { .stop(.master($0)) }
        if !masters.isEmpty, deployment.isCluster, !deployment.after(.stop(Set(masters))).clusterVotes.areEnough {
            verdict.refuse(.stop(.noMajority(stoppedMasters: masters.count)))
        }
        for node in nodes where !masters.contains(node) { judgeData(of: node, stopping: stopped, into: &verdict) }
        judgeRedundancy(without: stopped, into: &verdict)
        // A drained node that has become a master again may be stopped at any moment, and then needs its replicas.
        for master in deployment.scan.shardMasters where stopped.contains(master) && !nodes.contains(master) {
            verdict.refusals += deployment.replicas(of: master).filter(nodes.contains).map {
                .stop(.leasedMaster(master, replica: $0))
            }
        }
        if let restart { judgeRestart(of: nodes, saved: restart, into: &verdict) }
        // The remaining nodes save their nodes.conf when they flag a stopped node as failed.
        for (node, finding) in NodesConfCheck(gate: self).endangeredNodes where !nodes.contains(node) {
            verdict.refuse(.nodeWouldExit(node, finding: finding.refusal))
        }
        return verdict
    }

    /// Why these nodes can't be stopped together with those that other drains have leased.
    ///
    /// If both got a lease, each would keep `ok-to-stop` from approving the other.
    package func obstacles(toLeasing nodes: [NodeName]) -> [GateRefusal] {
        let others = deployment.scan.leasedNodes
        guard !others.isEmpty else { return [] }
        var (alone, together) = (Verdict(), Verdict())
        judgeRedundancy(without: Set(nodes), into: &alone)
        judgeRedundancy(without: others.union(nodes), into: &together)
        return alone.refusal != nil || together.refusal == nil ? [] : together.refusals + [.service(lease(of: others))]
    }

    /// Checks a replica, a Sentinel or a master without slots.
    private func judgeData(of node: NodeName, stopping stopped: Set<NodeName>, into verdict: inout Verdict) {
        if deployment.isStopped(node) { return verdict.notes.append(language.localized("\(node) is not running.")) }
        guard let server = deployment.running(node) else {
            return verdict.refuse(deployment.failure(of: node).map(GateRefusal.service))
        }
        if server.isSentinel { return }
        if let id = server.id,
            let observer = deployment.clusterMembers.first(where: { $0.view?[id]?.slots.isEmpty == false })
        {
            return verdict.refuse(.stop(.redirectTarget(node, observer: observer.name)))
        }
        let copy = deployment.copies[node]
        // A selected master is refused separately.
        let others = deployment.copies.shard(of: node).filter {
            $0.place == .memory && ($0.node == copy.master || !stopped.contains($0.node))
        }
        if !copy.isEmpty, !others.contains(where: { $0.containment(of: copy) == .contained }) {
            verdict.refuse(.stop(.uniqueData(node)))
        }
    }

    // MARK: - Redundancy

    /// Whether enough replicas and Sentinels remain without some nodes, once these are drained.
    private func judgeRedundancy(without stopped: Set<NodeName>, into verdict: inout Verdict) {
        let after = deployment.after(.stop(stopped))
        for master in deployment.scan.shardMasters.compactMap(deployment.running) {
            // A drain turns one of the replicas into the master.
            let isDrained = stopped.contains(master.name)
            let followers = after.onlineReplicas(of: master.name).dropFirst(isDrained ? 1 : 0)
            verdict.refuse(after.writeObstacle(of: master, replicas: followers).map(GateRefusal.service))
            if !isDrained { verdict.notes += notes(onReplicasOf: master, without: stopped) }
        }
        for group in Set(deployment.copies.sentinels.map(\.group)).sorted() {
            guard let votes = after.votes(inGroup: group) else { continue }
            let quorum = SentinelQuorum(group: group, votes: votes.certainCount, needed: votes.needed)
            let reports = deployment.reports(ofGroup: group)
            if votes.areCertain {
                if reports.contains(where: { stopped.contains($0.sentinel) }) {
                    verdict.notes.append(quorum.text(in: language))
                }
                continue
            }
            if let hidden = reports.first(where: { deployment.running($0.sentinel)?.deniesLists == true }) {
                return verdict.refuse(.service(.unexamined(hidden.sentinel, state: .noPermission)))
            }
            let denials = reports.flatMap { report in
                report.peers(in: [.refusing]).compactMap {
                    deployment.login(.sentinelPeer, from: report.sentinel, to: $0)?.refusal
                }
            }
            verdict.refuse(denials.first.map(GateRefusal.authentication) ?? .stop(.noQuorum(quorum)))
        }
    }

    private func notes(onReplicasOf master: Server, without stopped: Set<NodeName>) -> [String] {
        var notes: [String] = []
        for replica in deployment.copies.descendants(of: master.name) where !stopped.contains(replica.node) {
            guard let upstream = replica.master, stopped.contains(upstream) else { continue }
            notes.append(
                language.localized(
                    "\(replica.node) replicates from \(upstream), so reads from that replica would be stale or fail."
                )
            )
        }
        let replicas = deployment.replicas(of: master.name)
        guard replicas.contains(where: stopped.contains) else { return notes }
        let synced = replicas.count { !stopped.contains($0) && deployment.syncObstacle(of: $0) == nil }
        if synced > 0 {
            notes.append(language.localized("The master \(master.name) would have \(synced, "synced replica") left."))
        } else if !master.isVolatile {
            notes.append(language.localized("The master \(master.name) would have no synced replica left."))
        } else {
            notes.append(
                language.localized(
                    "The master \(master.name) would have no synced replica left, and has no persistence. A crash would lose its data."
                )
            )
        }
        return notes
    }
}
