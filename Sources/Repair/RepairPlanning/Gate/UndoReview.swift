import ClusterModel
package import Examination
import Localization
import Nodes

/// Passes the old values of settings through the gate before an undo changes anything.
package enum UndoReview {
    /// The warnings about restoring the values that these steps have replaced.
    ///
    /// - Throws: if the undo would turn persistence off without permission. The undo of `rcdoctor set` must not leave
    ///   the servers unequal, so it also throws if a server is down, or if any old value is refused.
    package static func warnings(forUndoOf steps: [RepairStep], allowsDestructive: Bool, in examination: Examination)
        throws(PlanningError) -> [String]
    {
        let requested = steps.filter { $0.origin == .request(.set) }
        let absent = Set(requested.map(\.node)).filter { examination.member($0)?.config == nil }
        guard absent.isEmpty else { throw PlanningError(ScopeObstacle.unexaminedMembers(absent.sorted())) }
        var gate = Gate(examination)
        var warnings: [String] = []
        for step in steps {
            guard let undo = step.undo, case .set(let name, _) = undo.action else { continue }
            let verdict = gate.evaluate(undo.action, on: step.node)
            if step.origin == .request(.set) {
                if let refusal = verdict.refusal { throw PlanningError(refusal) }
                try SettingPlanner.requireFinishedAOF(on: step.node, toSave: name, in: examination)
            }
            guard verdict.refusal == nil else { continue }
            if verdict.onlyEndsPersistence, !allowsDestructive {
                throw PlanningError(SettingObstacle.undoEndsPersistence(warning: verdict.warning(in: gate.language)))
            }
            warnings += verdict.warnings
            gate.apply(undo.action, on: step.node)
        }
        return warnings.withoutDuplicates
    }
}
