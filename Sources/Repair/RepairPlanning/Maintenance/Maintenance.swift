import ClusterModel
import Derivations
import Diagnosis
package import Examination
import Localization
import Nodes
import RuleFormat

/// A change that the operator requests on a working cluster.
package enum Maintenance: Sendable, Hashable, Codable {
    /// Moves the master roles away from these nodes.
    case drain(NodeSelection)
    /// Distributes the masters of a cluster evenly over its hosts.
    case spread
    /// Sets, rotates or retires a password.
    case password(PasswordRequest)

    /// The subcommand of rcdoctor that requests the change.
    var subcommand: String { if case .password = self { "password" } else { "fix" } }

    /// The options of that subcommand, not quoted.
    var arguments: [String] {
        switch self {
        case .drain(let selection): ["--drain", selection.names.joined(separator: ",")]
        case .spread: ["--spread"]
        case .password(let request): request.arguments
        }
    }

    /// Plans the complete change; the plan is empty if everything is already as requested.
    ///
    /// - Throws: if the change is not safe now; the description has one obstacle on each line.
    package func plan(in examination: Examination) throws(PlanningError) -> RepairPlan {
        let plan =
            switch self {
            case .drain(let selection): try handovers(draining: selection, in: examination)
            case .spread: try handovers(draining: nil, in: examination)
            case .password(let request): try PasswordPlanner(request, in: examination).plan()
            }
        let gated = RepairPlanner.gated(plan, in: examination)
        if gated.steps.count < plan.steps.count { try PlanningError.requireNone(of: gated.advice.map(\.text)) }
        if case .password = self, gated.risk == .destructive {
            let advice = examination.language.localized("Repair the replication with rcdoctor fix first.")
            try PlanningError.requireNone(of: gated.steps.compactMap(\.copies) + [advice])
        }
        return gated
    }

    /// - Parameter selection: nil spreads the masters.
    private func handovers(draining selection: NodeSelection?, in examination: Examination) throws(PlanningError)
        -> RepairPlan
    {
        let planner = try HandoverPlanner(examination, rule: arguments[0], finding: arguments[0])
        let state = planner.state
        try PlanningError.requireNone(of: state.obstacles)
        var plan = RepairPlan(maintenance: self)
        if let selection {
            plan.steps = try planner.drain(selection.nodes)
        } else {
            // A node that is still starting would get no master role.
            let muted = Set(examination.diagnosis.findings.filter(\.isMuted).flatMap(\.nodes))
            let nodes = examination.sample.nodes.map(\.name).filter { !muted.contains($0) }
            try PlanningError.requireNone(
                of: nodes.compactMap { state.copies[$0].master == nil ? state.failure(of: $0) : planner.delay(of: $0) }
            )
            plan.steps = planner.spread()
        }
        RepairPlanner.dropRewrites(&plan, in: examination)
        return plan
    }
}

extension PlanningError {
    static func requireNone(of obstacles: [String]) throws(PlanningError) {
        if !obstacles.isEmpty { throw PlanningError(description: obstacles.joined(separator: "\n")) }
    }
}
