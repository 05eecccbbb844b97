package import ClusterModel
import Derivations
import Diagnosis
package import Examination
import Nodes
import RuleFormat

/// A change that the operator requests on a working cluster.
package enum Maintenance: Sendable, Hashable, Codable {
    /// Moves the master roles away from these nodes.
    case drain(NodeSelection)
    /// A drain of masters that are upgraded next, and so need not be able to sync from their successors.
    case drainForUpgrade(NodeSelection)
    /// Distributes the masters of a cluster evenly over its hosts.
    case spread
    /// Promotes these replicas in place of their masters.
    case failover(NodeSelection)
    /// Undoes a drain, a spread or a failover by promoting the former masters.
    case failback([NodeName])
    /// Sets, rotates or retires a password.
    case password(PasswordRequest)
    /// Changes and persists a setting on all servers.
    case set(SettingRequest)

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
        case .drain, .drainForUpgrade: "drain"
        case .spread: "spread"
        case .failover, .failback: "failover"
        case .password: "password"
        case .set: "set"
        }
    }

    /// The nodes to drain or to promote; a subcommand with such a list takes only one target.
    package var namedNodes: [NodeName]? {
        switch self {
        case .drain(let selection), .drainForUpgrade(let selection), .failover(let selection): selection.nodes
        case .failback(let nodes): nodes
        default: nil
        }
    }

    /// The arguments that follow the targets, not quoted.
    var arguments: [String] {
        switch self {
        case .drain(let selection), .failover(let selection): [selection.names.joined(separator: ",")]
        case .drainForUpgrade(let selection): Self.drain(selection).arguments + ["--for-upgrade"]
        case .spread: []
        case .failback(let nodes): [nodes.joined(separator: ",")]
        case .password(let request): request.arguments
        case .set(let request): request.arguments
        }
    }

    /// Plans the complete change; the plan is empty if everything is already as requested.
    ///
    /// - Throws: if the change is not safe now; the description has one obstacle on each line.
    package func plan(in examination: Examination) throws(PlanningError) -> RepairPlan {
        let plan =
            switch self {
            case .drain, .drainForUpgrade, .spread, .failover, .failback: try handovers(in: examination)
            case .password(let request): try PasswordPlanner(request, in: examination).plan()
            case .set(let request): try SettingPlanner(request, in: examination).plan()
            }
        let review = PlanReview(of: plan, in: examination)
        try PlanningError.requireNone(of: review.refusals)
        switch self {
        case .password, .set: try PlanningError.requireNone(of: review.pendingEdits)
        // The plan says which role the operator has to save.
        case .drain, .drainForUpgrade, .spread, .failover, .failback: break
        }
        if case .password = self, review.plan.risk == .destructive {
            throw PlanningError(PasswordObstacle.mayLoseData(steps: review.plan.steps))
        }
        return review.plan
    }

    private func handovers(in examination: Examination) throws(PlanningError) -> RepairPlan {
        let origin = StepOrigin.request(self == .spread ? .spread : drainedNodes == nil ? .failover : .drain)
        var planner = try HandoverPlanner(examination, origin: origin, finding: origin.label)
        if case .drainForUpgrade = self { planner.isForUpgrade = true }
        let state = planner.state
        try PlanningError.requireNone(of: state.obstacles)
        var plan = RepairPlan(maintenance: self)
        if let selection = drainedNodes {
            plan.steps = try planner.drain(selection.nodes)
        } else if case .failover(let selection) = self {
            plan.steps = try planner.promote(selection.servers(in: examination))
        } else if case .failback(let nodes) = self {
            plan.steps = try planner.promote(nodes)
        } else {
            // A node that is still starting would get no master role.
            let muted = Set(examination.diagnosis.findings.filter(\.isMuted).flatMap(\.nodes))
            let nodes = examination.sample.nodes.map(\.name).filter { !muted.contains($0) }
            try PlanningError.requireNone(
                of: nodes.compactMap { state.copies[$0].master == nil ? state.failure(of: $0) : planner.delay(of: $0) }
            )
            plan.steps = planner.spread()
        }
        return plan
    }
}
