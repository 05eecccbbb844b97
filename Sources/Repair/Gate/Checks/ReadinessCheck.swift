package import ClusterModel
import Deployment
import Diagnosis
import RuleFormat

/// Checks that planned work begins only in a healthy deployment, and promotes only a replica that is ready.
///
/// A repair of an outage can't wait for either, so it has no effect that this check looks at.
struct ReadinessCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        guard gate.isBeginning, deployment.scan.isLive, deployment.hasReplies else { return }
        if effects.transfers.contains(where: { $0.kind == .slots }) {
            // The other steps of the plan finish the slots that are open.
            verdict.refuse(gate.obstacles(toPlannedWorkResuming: .all).first.map(GateRefusal.service))
        }
        guard let promotion = effects.promotion, promotion.kind == .planned else { return }
        for name in promotion.candidates ?? [promotion.replica] where isReplicaAsScanned(name) {
            verdict.refuse(gate.obstaclesToPlannedWork.first.map(GateRefusal.service))
            // A Sentinel may promote a replica that follows another replica.
            let master = deployment.running(copies.chain(from: name).last)
            verdict.refuse(master.map { obstacle(toPromoting: name, over: $0) } ?? .service(.notSynced(name)))
        }
    }

    /// False if earlier steps have changed the roles above a replica, in which case those steps wait for its sync.
    private func isReplicaAsScanned(_ name: NodeName) -> Bool {
        let chain = copies.chain(from: name)
        return chain.count > 1 && chain == gate.scanned.copies.chain(from: name)
            && deployment.runningMasters.intersection(chain) == gate.scanned.runningMasters.intersection(chain)
    }

    private func obstacle(toPromoting name: NodeName, over master: Server) -> GateRefusal? {
        let scanned = gate.scanned
        if let service = master.managedService { return .promotion(.managed(service: service)) }
        if !scanned.isCluster, !master.canPauseWrites { return .promotion(.noFailoverCommand) }
        if scanned.scan.leasedNodes.contains(name) { return .service(gate.lease(of: [name])) }
        if let delay = scanned.delay(of: name) { return .service(delay) }
        guard let replica = deployment.running(name) else { return nil }
        if copies[name].hasOwnKeys(beside: copies[master.name]) { return .promotion(.ownKeys(name)) }
        if let obstacle = scanned.contentObstacle(of: name) { return .service(obstacle) }
        // An older replica skips the commands that it does not know, and its offset advances even then.
        if replica.hasRejectedReplicatedWrites, let own = replica.version,
            master.version?.mayHaveCommands(unknownTo: own) == true
        {
            return .service(.rejectedWrites(name))
        }
        // Outside a cluster, saving a new role also saves appendonly, so a crash would start a server without data.
        let online = scanned.onlineReplicas(of: master.name)
        let group = scanned.isCluster ? [] : [master] + online.compactMap(deployment.running)
        if let server = group.first(where: scanned.files.isWritingFirstAOF) {
            return .promotion(.unfinishedAOF(server.name))
        }
        // The new master must have enough replicas for its own min-replicas-to-write.
        let followers = online.filter { !scanned.scan.leasedNodes.contains($0) }
        return scanned.writeObstacle(of: replica, replicas: followers).map(GateRefusal.service)
    }
}

extension Gate {
    /// Why no node should be stopped, change its role or give up slots now; whatever was not examined is an obstacle too.
    package var obstaclesToPlannedWork: [ServiceObstacle] { obstacles(toPlannedWorkResuming: SlotSet()) }

    /// - Parameter resumed: the slots of an interrupted migration, which may be open or have two owners.
    package func obstacles(toPlannedWorkResuming resumed: SlotSet) -> [ServiceObstacle] {
        let masters = scanned.scan.shardMasters
        let known = knownObstacles.value { scanned.serviceObstacles }
        if masters.isEmpty || masters.contains(where: { !scanned.isRunning($0) }) { return known }
        let dangers = blockers.filter { $0.blocks(.maintenance) || $0.blocks(.repairs) }
        return dangers.map(\.obstacle)
            + known.filter { obstacle in
                switch obstacle {
                case .disputedSlots(let slots): !slots.subtracting(resumed).isEmpty
                case .unfinishedMigration(let node):
                    resumed.isEmpty
                        || scanned[node].map { !$0.importing.union($0.migrating).subtracting(resumed).isEmpty } == true
                default: true
                }
            }
    }

    /// The leases of these nodes as an obstacle, with the command that ends them.
    package func lease(of nodes: some Sequence<NodeName>) -> ServiceObstacle {
        .leased(nodes.sorted(), releaseCommand: remedies?.command(endingLeaseOf: nodes.sorted()) ?? "")
    }
}

extension Finding {
    /// The finding as a reason to refuse planned work.
    package var obstacle: ServiceObstacle { .finding(refusal) }
}
