package import ClusterModel
import Deployment
import Diagnosis
package import Examination
import Gate
import RuleFormat

/// A change that the operator requests on a working cluster.
package enum Maintenance: Sendable, Hashable, Codable {
    /// Moves the master roles away from these nodes.
    case drain(NodeSelection)
    /// A drain of masters that are upgraded next, and so need not be able to sync from their successors.
    case drainForUpgrade(NodeSelection)
    /// Ends the leases of drained nodes.
    case release(NodeSelection)
    /// Distributes the masters of a cluster evenly over its hosts and zones.
    case spread
    /// Promotes these replicas in place of their masters.
    case failover(NodeSelection)
    /// Undoes a drain, a spread or a failover by promoting the former masters.
    case failback([NodeName])
    /// Sets, rotates or retires a password.
    case password(PasswordRequest)
    /// Changes and persists a setting on all servers.
    case set(SettingRequest)
    /// Writes the running settings and users of these servers to their files.
    case persist(NodeSelection)
    /// Adds and removes nodes, and moves slots.
    case rebalance(RebalanceRequest)
    /// Undoes a repair, or a change of a setting or a password.
    case undo(UndoRequest)

    /// Whether the change moves master roles.
    package var isHandover: Bool {
        switch self {
        case .drain, .drainForUpgrade, .spread, .failover, .failback: true
        case .release, .password, .set, .persist, .rebalance, .undo: false
        }
    }

    /// Whether the change is the undo of an earlier one.
    package var isUndo: Bool {
        switch self {
        case .failback, .undo: true
        case .drain, .drainForUpgrade, .release, .spread, .failover, .password, .set, .persist, .rebalance: false
        }
    }

    /// The password change that is made or undone.
    package var passwordRequest: PasswordRequest? {
        switch self {
        case .password(let request): request
        case .undo(let request): request.password
        default: nil
        }
    }

    /// The nodes that give up their master roles; nil unless the change is a drain.
    package var drainedNodes: NodeSelection? {
        switch self {
        case .drain(let selection), .drainForUpgrade(let selection): selection
        default: nil
        }
    }

    /// The subcommand of rcdoctor that requests the change.
    var subcommand: String {
        switch self {
        case .drain, .drainForUpgrade, .release: "drain"
        case .spread: "spread"
        case .failover, .failback: "failover"
        case .password: "password"
        case .set: "set"
        case .persist: "persist"
        case .rebalance: "rebalance"
        case .undo: "fix"
        }
    }

    /// Whether the subcommand takes a list of nodes, and therefore only one target.
    var takesOneTarget: Bool { if case .persist = self { true } else { namedNodes != nil } }

    /// The nodes to drain or to promote.
    package var namedNodes: [NodeName]? {
        switch self {
        case .drain(let selection), .drainForUpgrade(let selection), .failover(let selection),
            .release(let selection):
            selection.nodes
        case .failback(let nodes): nodes
        default: nil
        }
    }

    /// The arguments that follow the targets, not quoted.
    var arguments: [String] {
        switch self {
        case .drain(let selection), .failover(let selection), .persist(let selection):
            [selection.names.joined(separator: ",")]
        case .drainForUpgrade(let selection): Self.drain(selection).arguments + ["--for-upgrade"]
        case .release(let selection): Self.drain(selection).arguments + ["--release"]
        case .spread: []
        case .failback(let nodes): [nodes.joined(separator: ",")]
        case .password(let request): request.arguments
        case .set(let request): request.arguments + (request.node.map { ["--node", $0.text] } ?? [])
        case .rebalance(let request): request.arguments
        case .undo: ["--undo"]
        }
    }

    /// Plans the complete change; the plan is empty if everything is already as requested.
    ///
    /// - Throws: if the change is not safe now; the description has one obstacle on each line.
    package func plan(in examination: Examination, towards goal: RepairGoal = RepairGoal()) throws(PlanningError)
        -> RepairPlan
    {
        var examination = examination
        let taken = examination.nodesLeasedByOthers.intersection(drainedNodes?.nodes ?? [])
        guard taken.isEmpty else { throw PlanningError(Gate(examination).lease(of: taken)) }
        examination.leasedNodes.subtract(namedNodes ?? [])
        var plan: RepairPlan
        switch self {
        case .release: return RepairPlan(maintenance: self)
        case .drain, .drainForUpgrade, .spread, .failover, .failback:
            plan = try handovers(in: examination, endsOutage: goal.master != nil)
        case .password(let request): plan = try PasswordPlanner(request, in: examination).plan()
        case .set(let request): plan = try SettingPlanner(request, in: examination).plan()
        case .persist(let selection):
            plan = RepairPlan(maintenance: self, steps: try PersistPlanner(examination).steps(for: selection))
        case .rebalance(let request):
            plan = RepairPlan(
                maintenance: self,
                steps: try RebalancePlanner(request, goal: goal, in: examination).steps()
            )
        case .undo(let request):
            plan = try UndoPlanner.plan(request, in: examination)
            plan.add(saves: goal.pendingSaves(in: examination))
            return plan
        }
        if !isHandover { plan.add(saves: goal.pendingSaves(in: examination)) }
        let review = PlanReview(of: plan, in: examination)
        try PlanningError.requireNone(of: review.refusals)
        // The plan of a handover says which role the operator has to save.
        if !isHandover { try PlanningError.requireNone(of: review.endangeredEdits) }
        if case .password = self, review.plan.risk == .destructive {
            throw PlanningError(PasswordObstacle.mayLoseData(steps: review.plan.steps))
        }
        return review.plan
    }

    private func handovers(in examination: Examination, endsOutage: Bool) throws(PlanningError) -> RepairPlan {
        let origin = StepOrigin.request(self == .spread ? .spread : drainedNodes == nil ? .failover : .drain)
        var plan = RepairPlan(maintenance: self)
        // An interrupted handover ends first. The request is then planned again.
        let builder = SettingSteps(origin: origin, finding: origin.label, title: "")
        plan.steps = examination.deployment.servers.flatMap {
            RemoveFence.steps(on: $0, in: examination, builder: builder)
        }
        guard plan.steps.isEmpty else { return plan }

        let isForUpgrade = if case .drainForUpgrade = self { true } else { false }
        let planner = HandoverPlanner(
            examination,
            origin: origin,
            finding: origin.label,
            isForUpgrade: isForUpgrade,
            endsOutage: endsOutage
        )
        let gate = planner.successors.gate
        let deployment = gate.deployment
        try PlanningError.requireNone(of: gate.obstaclesToPlannedWork)
        if let selection = drainedNodes {
            plan.steps = try planner.drain(selection.nodes)
            try PlanningError.requireNone(of: gate.obstacles(toLeasing: selection.nodes))
        } else if case .failover(let selection) = self {
            plan.steps = try planner.promote(selection.servers(in: examination))
        } else if case .failback(let nodes) = self {
            plan.steps = try planner.promote(nodes)
        } else {
            // A node that is still starting would get no master role.
            let muted = Set(examination.diagnosis.findings.filter(\.isMuted).flatMap(\.nodes))
            let ignored = muted.union(examination.leasedNodes)
            let nodes = examination.deployment.queried.map(\.name).filter { !ignored.contains($0) }
            try PlanningError.requireNone(
                of: nodes.compactMap {
                    deployment.copies[$0].master == nil ? deployment.failure(of: $0) : deployment.delay(of: $0)
                }
            )
            plan.steps = planner.spread()
        }
        if plan.steps.isEmpty { plan.steps = planner.finishEarlierHandovers(of: namedNodes ?? []) }
        return plan
    }

    // MARK: - The result

    /// Whether a refusal to plan the change again leaves its result in doubt.
    ///
    /// A handover is also refused for problems elsewhere, and a retired password can no longer be identified.
    var isVerifiedByPlanning: Bool { !isHandover && passwordRequest?.retires != true }

    /// A role that differs from the requested one, in a running server or in its config file; nil if there is none.
    func unmetRoles(in examination: Examination) -> UnmetGoal? {
        guard isHandover else { return nil }
        if let fenced = examination.fencedServer { return .fenced(fenced) }
        let nodes = (namedNodes ?? []).filter { !examination.deployment.isSentinel($0) }
        for node in nodes {
            let server = examination.deployment.running(node)
            let servesKeys = server?.isMaster == true && server?.view?.myself?.slots.isEmpty != true
            if drainedNodes != nil, servesKeys { return .stillMaster(node) }
            if drainedNodes == nil, !servesKeys { return server == nil ? .stoppedMaster(node) : .notMaster(node) }
        }
        let roles = SavedRoles(examination.deployment)
        let unsaved = roles.groups(of: nodes).filter(roles.isUnsaved)
        return unsaved.isEmpty ? nil : .unsavedRoles(unsaved.map(\.name))
    }

    /// The servers whose saved roles can't be verified, because their config files were not read.
    package func serversWithUnreadRoles(in examination: Examination) -> [NodeName] {
        let roles = SavedRoles(examination.deployment)
        return roles.groups(of: namedNodes ?? []).map(\.name).filter(roles.hasUnreadFile)
    }
}
