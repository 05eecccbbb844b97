import ClusterModel
import Deployment
import Examination
import Gate

/// Plans coordinated failovers to fully synced replicas, which lose no acknowledged write.
///
/// The planner chooses the successors among the replicas that the gate permits. ``HandoverSteps`` and
/// ``SentinelHandoverPlanner`` write the steps.
struct HandoverPlanner {
    let successors: Successors
    private let handoverSteps: HandoverSteps

    private var deployment: Deployment { successors.deployment }
    private var examination: Examination { successors.examination }
    private var respondingMasters: [Server] { deployment.scan.shardMasters.compactMap(deployment.running) }

    /// Creates a planner whose steps belong to this origin and finding.
    ///
    /// - Parameters:
    ///   - isForUpgrade: whether each old master is restarted with a newer version right after its handover.
    ///   - endsOutage: see `Gate.Terms.endsOutage`.
    init(
        _ examination: Examination,
        origin: StepOrigin,
        finding: String,
        isForUpgrade: Bool = false,
        endsOutage: Bool = false
    ) {
        successors = Successors(examination, isForUpgrade: isForUpgrade, endsOutage: endsOutage)
        handoverSteps = HandoverSteps(successors: successors, origin: origin, finding: finding)
    }

    // MARK: - Draining

    /// The steps that demote these nodes, preferring successors on the hosts with the fewest masters.
    func drain(_ nodes: [NodeName]) throws(PlanningError) -> [RepairStep] {
        let masters = respondingMasters
        var mastersPerHost = Dictionary(grouping: masters, by: deployment.host).mapValues(\.count)
        var steps: [RepairStep] = []
        for master in masters where nodes.contains(master.name) {
            let successor = try bestSuccessor(of: master, avoiding: nodes, mastersPerHost: mastersPerHost)
            mastersPerHost[deployment.host(of: successor), default: 0] += 1
            steps += try handover(from: master, to: successor, avoiding: nodes)
        }
        return steps
    }

    /// The eligible replica that needs no consent and has the fewest caveats; the number of masters on its host breaks a tie.
    private func bestSuccessor(of master: Server, avoiding drained: [NodeName], mastersPerHost: [String: Int])
        throws(PlanningError) -> Server
    {
        func rank(_ replica: Server) -> (differences: Int, caveats: Int, mastersOnHost: Int) {
            (
                successors.objection(toSettingsOf: replica.name)?.differences.count ?? 0,
                successors.caveats(of: replica.name).count,
                mastersPerHost[deployment.host(of: replica), default: 0]
            )
        }

        let replicas = deployment.replicas(of: master.name).filter { !drained.contains($0) }
        if replicas.isEmpty { throw PlanningError(HandoverObstacle.noReplica(master: master.name)) }
        let eligible = replicas.filter { successors.obstacle(toPromoting: $0) == nil }.compactMap(deployment.running)
        if let best = eligible.min(by: { rank($0) < rank($1) }) { return best }

        let obstacles = replicas.compactMap { successors.obstacle(toPromoting: $0) }
        throw PlanningError(HandoverObstacle.noEligibleReplica(master: master.name, obstacles: obstacles))
    }

    // MARK: - Promoting

    /// The steps that promote these replicas; a node that is a master already needs none.
    func promote(_ nodes: [NodeName]) throws(PlanningError) -> [RepairStep] {
        var steps: [RepairStep] = []
        for node in nodes where !deployment.scan.shardMasters.contains(node) {
            if let failure = deployment.failure(of: node) { throw PlanningError(failure) }
            guard let master = master(of: node), let replica = deployment.running(node) else {
                throw PlanningError(HandoverObstacle.notReplica(node))
            }
            let shard = [master.name] + deployment.replicas(of: master.name)
            if let otherRequested = shard.first(where: { $0 != node && nodes.contains($0) }) {
                throw PlanningError(HandoverObstacle.sameShard(node, otherRequested))
            }
            if let obstacle = successors.obstacle(toPromoting: node) { throw PlanningError(obstacle) }
            if let planner = sentinelPlanner(for: master) {
                // A Sentinel picks the successor itself, so the plan must make sure that it picks this replica.
                let requiredSuccessor = try planner.requireSelection(of: node)
                steps += try handover(from: master, to: replica, requiring: requiredSuccessor)
            } else {
                steps += try handover(from: master, to: replica)
            }
        }
        return steps
    }

    private func master(of replica: NodeName) -> Server? {
        respondingMasters.first { master in deployment.replicas(of: master.name).contains(replica) }
    }

    // MARK: - Spreading

    /// The steps that even out the number of masters per host and per zone; empty outside of a cluster.
    ///
    /// A master stays where it is rather than hand its keys to a replica that keeps them less well.
    func spread() -> [RepairStep] {
        let successions = bestSuccessions { replica in
            successors.obstacle(toPromoting: replica) == nil
                && successors.objection(toSettingsOf: replica) == nil
        }
        return successions.flatMap { handoverSteps.clusterHandover(from: $0.master, to: $0.successor) }
    }

    /// The masters that would be better placed elsewhere, but whose replicas there have other settings.
    var mastersHeldBack: [(master: NodeName, objection: ReceiverObjection)] {
        let successions = bestSuccessions { replica in
            switch successors.obstacle(toPromoting: replica) {
            case nil, .receiver: true
            default: false
            }
        }
        return successions.compactMap { master, successor in
            successors.objection(toSettingsOf: successor.name).map { (master.name, $0) }
        }
    }

    private func bestSuccessions(where isEligible: (_ replica: NodeName) -> Bool)
        -> [(master: Server, successor: Server)]
    {
        guard deployment.isCluster else { return [] }
        let masters = respondingMasters
        let eligibleReplicas = masters.map { master in
            deployment.replicas(of: master.name).filter(isEligible).compactMap(deployment.running)
        }
        let shards = zip(masters, eligibleReplicas).map { master, replicas in
            MasterPlacement.Shard(place: place(of: master), candidates: ([master] + replicas).map(place))
        }
        var placement = MasterPlacement(shards: shards)
        placement.balance()
        return masters.enumerated().compactMap { index, master in
            let newPlace = placement.shards[index].place
            guard newPlace != place(of: master) else { return nil }
            return eligibleReplicas[index].first { place(of: $0) == newPlace }.map { (master, $0) }
        }
    }

    private func place(of node: Server) -> MasterPlacement.Place {
        let host = deployment.host(of: node)
        return MasterPlacement.Place(host: host, zone: deployment.hosts.zones[node.name] ?? host)
    }

    // MARK: - Interrupted handovers

    /// The steps that an interrupted handover has left undone in the replication groups of these nodes.
    ///
    /// They save the new roles, and point the replicas of a former master at its successor.
    func finishEarlierHandovers(of nodes: [NodeName]) -> [RepairStep] {
        let roles = successors.roles
        let servers = roles.groups(of: nodes)
        let formerMasters = servers.filter { hasHandedOver($0, involving: nodes) }

        var serversWithNewRole = Set(formerMasters.map(\.name))
        var redirections: [RepairStep] = []
        for formerMaster in formerMasters {
            guard let successorName = deployment.copies[formerMaster.name].master else { continue }
            serversWithNewRole.insert(successorName)
            guard let successor = deployment.running(successorName) else { continue }
            redirections += handoverSteps.redirect(deployment.replicas(of: formerMaster.name), to: successor)
        }

        let unsaved = servers.filter { server in
            // A config file that could not be read may still have the old role.
            let mayBeUnsaved = serversWithNewRole.contains(server.name) && roles.hasUnreadFile(server.name)
            return mayBeUnsaved || roles.isUnsaved(server)
        }
        return unsaved.map { handoverSteps.saveRole(of: $0.name) } + redirections
    }

    /// Whether the server has handed its role over, and either the server or its successor is one of these nodes.
    private func hasHandedOver(_ server: Server, involving nodes: [NodeName]) -> Bool {
        guard server.hasHandedOver else { return false }
        if nodes.contains(server.name) { return true }
        guard let successor = deployment.copies[server.name].master else { return false }
        return nodes.contains(successor) && deployment.scan.shardMasters.contains(successor)
    }

    // MARK: - One handover

    /// The steps of the kind of failover that suits the master: in a cluster, by a Sentinel, or with FAILOVER.
    ///
    /// Only a Sentinel needs `drained` and `requiredSuccessor`, because it picks the successor itself.
    private func handover(
        from master: Server,
        to successor: Server,
        avoiding drained: [NodeName] = [],
        requiring requiredSuccessor: SentinelChoice? = nil
    ) throws(PlanningError) -> [RepairStep] {
        if deployment.isCluster { return handoverSteps.clusterHandover(from: master, to: successor) }
        if let planner = sentinelPlanner(for: master) {
            return try planner.steps(avoiding: drained, requiring: requiredSuccessor)
        }
        return handoverSteps.replicationHandover(from: master, to: successor)
    }

    /// Returns nil if no Sentinel monitors the master.
    private func sentinelPlanner(for master: Server) -> SentinelHandoverPlanner? {
        let sentinels = deployment.sentinels(monitoring: master.name)
        let unleased = sentinels.first { !examination.leasedNodes.contains($0.node) }
        guard let sentinel = unleased ?? sentinels.first else { return nil }
        return SentinelHandoverPlanner(master: master, sentinel: sentinel, handoverSteps: handoverSteps)
    }
}
