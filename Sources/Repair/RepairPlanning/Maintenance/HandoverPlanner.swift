import ClusterModel
import Derivations
import Examination
import Samples

/// Plans coordinated failovers to fully synced replicas, which lose no acknowledged write.
///
/// The planner chooses the successors among the replicas that pass ``PromotionCheck``. ``HandoverSteps`` and
/// ``SentinelHandoverPlanner`` write the steps.
struct HandoverPlanner {
    private let promotion: PromotionCheck
    private let handoverSteps: HandoverSteps
    private let files: ConfigEdits

    var state: ServiceState { promotion.state }
    private var examination: Examination { state.examination }
    private var respondingMasters: [NodeSample] { state.masters.compactMap(examination.member) }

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
    ) throws(PlanningError) {
        promotion = try PromotionCheck(examination, isForUpgrade: isForUpgrade, endsOutage: endsOutage)
        handoverSteps = HandoverSteps(promotion: promotion, origin: origin, finding: finding)
        files = ConfigEdits(examination.store, language: examination.language)
    }

    // MARK: - Draining

    /// The steps that demote these nodes, preferring successors on the hosts with the fewest masters.
    func drain(_ nodes: [NodeName]) throws(PlanningError) -> [RepairStep] {
        let masters = respondingMasters
        var mastersPerHost = Dictionary(grouping: masters, by: examination.host).mapValues(\.count)
        var steps: [RepairStep] = []
        for master in masters where nodes.contains(master.name) {
            let successor = try bestSuccessor(of: master, avoiding: nodes, mastersPerHost: mastersPerHost)
            mastersPerHost[examination.host(of: successor), default: 0] += 1
            steps += try handover(from: master, to: successor, avoiding: nodes)
        }
        return steps
    }

    /// The eligible replica that needs no consent and has the fewest caveats; the number of masters on its host breaks a tie.
    private func bestSuccessor(of master: NodeSample, avoiding drained: [NodeName], mastersPerHost: [String: Int])
        throws(PlanningError) -> NodeSample
    {
        func rank(_ replica: NodeSample) -> (differences: Int, caveats: Int, mastersOnHost: Int) {
            (
                promotion.objection(toSettingsOf: replica.name)?.differences.count ?? 0,
                promotion.caveats(of: replica.name).count,
                mastersPerHost[examination.host(of: replica), default: 0]
            )
        }

        let replicas = state.replicas(of: master).filter { !drained.contains($0) }
        if replicas.isEmpty { throw PlanningError(HandoverObstacle.noReplica(master: master.name)) }
        let eligible = promotion.eligibleReplicas(among: replicas, of: master)
        if let best = eligible.min(by: { rank($0) < rank($1) }) { return best }

        let obstacles = replicas.compactMap { promotion.obstacle(toPromoting: $0, over: master) }
        throw PlanningError(HandoverObstacle.noEligibleReplica(master: master.name, obstacles: obstacles))
    }

    // MARK: - Promoting

    /// The steps that promote these replicas; a node that is a master already needs none.
    func promote(_ nodes: [NodeName]) throws(PlanningError) -> [RepairStep] {
        var steps: [RepairStep] = []
        for node in nodes where !state.masters.contains(node) {
            if let failure = state.failure(of: node) { throw PlanningError(failure) }
            guard let master = master(of: node), let replica = examination.member(node) else {
                throw PlanningError(HandoverObstacle.notReplica(node))
            }
            let shard = [master.name] + state.replicas(of: master)
            if let otherRequested = shard.first(where: { $0 != node && nodes.contains($0) }) {
                throw PlanningError(HandoverObstacle.sameShard(node, otherRequested))
            }
            if let obstacle = promotion.obstacle(toPromoting: node, over: master) { throw PlanningError(obstacle) }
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

    private func master(of replica: NodeName) -> NodeSample? {
        respondingMasters.first { master in state.replicas(of: master).contains(replica) }
    }

    // MARK: - Spreading

    /// The steps that even out the number of masters per host and per zone; empty outside of a cluster.
    ///
    /// A master stays where it is rather than hand its keys to a replica that keeps them less well.
    func spread() -> [RepairStep] {
        let successions = bestSuccessions { replica, master in
            promotion.obstacle(toPromoting: replica, over: master) == nil
                && promotion.objection(toSettingsOf: replica) == nil
        }
        return successions.flatMap { handoverSteps.clusterHandover(from: $0.master, to: $0.successor) }
    }

    /// The masters that would be better placed elsewhere, but whose replicas there have other settings.
    var mastersHeldBack: [(master: NodeName, objection: ReceiverObjection)] {
        let successions = bestSuccessions { replica, master in
            switch promotion.obstacle(toPromoting: replica, over: master) {
            case nil, .receiver: true
            default: false
            }
        }
        return successions.compactMap { master, successor in
            promotion.objection(toSettingsOf: successor.name).map { (master.name, $0) }
        }
    }

    private func bestSuccessions(where isEligible: (_ replica: NodeName, _ master: NodeSample) -> Bool)
        -> [(master: NodeSample, successor: NodeSample)]
    {
        guard state.isCluster else { return [] }
        let masters = respondingMasters
        let eligibleReplicas = masters.map { master in
            state.replicas(of: master).filter { isEligible($0, master) }.compactMap(examination.member)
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

    private func place(of node: NodeSample) -> MasterPlacement.Place {
        let host = examination.host(of: node)
        return MasterPlacement.Place(host: host, zone: state.zones[node.name] ?? host)
    }

    // MARK: - Interrupted handovers

    /// The steps that an interrupted handover has left undone in the replication groups of these nodes.
    ///
    /// They save the new roles, and point the replicas of a former master at its successor.
    func finishEarlierHandovers(of nodes: [NodeName]) -> [RepairStep] {
        let roles = promotion.roles
        let servers = roles.groups(of: nodes)
        let formerMasters = servers.filter { hasHandedOver($0, involving: nodes) }

        var serversWithNewRole = Set(formerMasters.map(\.name))
        var redirections: [RepairStep] = []
        for formerMaster in formerMasters {
            guard let successorName = state.copies[formerMaster.name].master else { continue }
            serversWithNewRole.insert(successorName)
            guard let successor = examination.member(successorName) else { continue }
            redirections += handoverSteps.redirect(state.replicas(of: formerMaster), to: successor)
        }

        let unsaved = servers.filter { server in
            // A config file that could not be read may still have the old role.
            let mayBeUnsaved = serversWithNewRole.contains(server.name) && roles.hasUnreadFile(server.name)
            return mayBeUnsaved || roles.isUnsaved(server)
        }
        return unsaved.map { handoverSteps.saveRole(of: $0.name) } + redirections
    }

    /// Whether the server has handed its role over, and either the server or its successor is one of these nodes.
    private func hasHandedOver(_ server: NodeSample, involving nodes: [NodeName]) -> Bool {
        guard server.hasHandedOver else { return false }
        if nodes.contains(server.name) { return true }
        guard let successor = state.copies[server.name].master else { return false }
        return nodes.contains(successor) && state.masters.contains(successor)
    }

    // MARK: - One handover

    /// The steps of the kind of failover that suits the master: in a cluster, by a Sentinel, or with FAILOVER.
    ///
    /// Only a Sentinel needs `drained` and `requiredSuccessor`, because it picks the successor itself.
    private func handover(
        from master: NodeSample,
        to successor: NodeSample,
        avoiding drained: [NodeName] = [],
        requiring requiredSuccessor: SentinelChoice? = nil
    ) throws(PlanningError) -> [RepairStep] {
        if state.isCluster { return handoverSteps.clusterHandover(from: master, to: successor) }
        if let planner = sentinelPlanner(for: master) {
            return try planner.steps(avoiding: drained, requiring: requiredSuccessor)
        }
        return handoverSteps.replicationHandover(from: master, to: successor)
    }

    /// Returns nil if no Sentinel monitors the master.
    private func sentinelPlanner(for master: NodeSample) -> SentinelHandoverPlanner? {
        let sentinels = state.sentinels(monitoring: master.name)
        let unleased = sentinels.first { !examination.leasedNodes.contains($0.node) }
        guard let sentinel = unleased ?? sentinels.first else { return nil }
        return SentinelHandoverPlanner(master: master, sentinel: sentinel, handoverSteps: handoverSteps, files: files)
    }
}
