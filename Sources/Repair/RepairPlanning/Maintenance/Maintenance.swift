import ClusterModel
import Derivations
import Diagnosis
package import Examination
import Localization
import Nodes

/// A change of roles that the operator requests on a working cluster.
package enum Maintenance: Sendable, Hashable, Codable {
    /// Moves the master roles away from these nodes.
    case drain(NodeSelection)
    /// Distributes the masters of a cluster evenly over its hosts.
    case spread

    /// The options of `rcdoctor fix` that request it, not quoted.
    var arguments: [String] {
        switch self {
        case .drain(let selection): ["--drain", selection.names.joined(separator: ",")]
        case .spread: ["--spread"]
        }
    }

    /// Plans all handovers, or none; the plan is empty if the roles are already as requested.
    ///
    /// - Throws: if a handover is not safe now; the description has one obstacle on each line.
    package func plan(in examination: Examination) throws(PlanningError) -> RepairPlan {
        let planner = try HandoverPlanner(examination, rule: arguments[0], finding: arguments[0])
        let state = planner.state
        try PlanningError.requireNone(of: state.obstacles)
        var plan = RepairPlan(maintenance: self)
        switch self {
        case .drain(let selection): plan.steps = try planner.drain(selection.nodes)
        case .spread:
            // A node that is still starting would get no master role.
            let muted = Set(examination.diagnosis.findings.filter(\.isMuted).flatMap(\.nodes))
            let nodes = examination.sample.nodes.map(\.name).filter { !muted.contains($0) }
            try PlanningError.requireNone(
                of: nodes.compactMap { state.copies[$0].master == nil ? state.failure(of: $0) : planner.delay(of: $0) }
            )
            plan.steps = planner.spread()
        }
        RepairPlanner.dropRewrites(&plan, in: examination)
        let gated = RepairPlanner.gated(plan, in: examination)
        if gated.steps.count < plan.steps.count { try PlanningError.requireNone(of: gated.advice.map(\.text)) }
        return gated
    }
}

extension PlanningError {
    static func requireNone(of obstacles: [String]) throws(PlanningError) {
        if !obstacles.isEmpty { throw PlanningError(description: obstacles.joined(separator: "\n")) }
    }
}
