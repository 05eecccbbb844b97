import ClusterModel
import Deployment
import Diagnosis
package import Examination
import Gate
import RuleFormat

/// The actions that the operator has confirmed, and the state of the cluster at that time.
package struct Consent {
    package let shown: Examination
    /// Nil for a restore, which has no plan.
    private let plan: RepairPlan?

    package init(to plan: RepairPlan? = nil, in shown: Examination) {
        self.plan = plan
        self.shown = shown
    }

    /// A change since `shown` that invalidates the consent; nil if the actions may still run.
    package func change(in now: Examination) -> ConsentChange? {
        if ClusterIdentity(shown).isReplaced(in: now) {
            return .differentServers
        }
        return newDanger(in: now) ?? plan.flatMap { change(of: $0, in: now) }
    }

    private func newDanger(in now: Examination) -> ConsentChange? {
        var old = Gate(shown)
        var new = Gate(now)
        let actions = plan?.steps.map { ($0.action, $0.node) } ?? []
        for (action, node) in actions where action != .saveCopy {
            if let id = shown.deployment.running(node)?.id, now.deployment.running(node)?.id != id {
                return .missingNode(node)
            }
            let before = old.evaluate(action, on: node)
            let after = new.evaluate(action, on: node)
            if after.refusal != nil && before.refusal == nil || after.risk > before.risk { return .higherRisk(after) }
            for copy in after.endangered {
                guard let seen = before.endangered.first(where: { $0.node == copy.node }), seen.place == copy.place
                else { return .higherRisk(after) }
                let currentKeys = copy.keys ?? 0
                let confirmedKeys = seen.keys ?? 0
                if copy.process?.writes != seen.process?.writes || currentKeys > confirmedKeys {
                    return .newWrites(copy.node)
                }
            }
            old.apply(action, on: node)
            new.apply(action, on: node)
        }
        return nil
    }

    /// Plans again and compares, because procedures consider more than the gate does.
    ///
    /// Steps whose problem is resolved don't count as a change: they will be dropped.
    private func change(of plan: RepairPlan, in now: Examination) -> ConsentChange? {
        let fresh: RepairPlan
        do {
            fresh = try plan.request.plan(in: now)
        } catch {
            return .planningFailed(error)
        }
        let open = Set(now.diagnosis.findings.map(\.id))
        let changed = plan.steps.first { step in
            fresh.step(like: step).map { $0.risk > step.risk }
                ?? (step.risk > .safe && (step.origin.isRequest || !open.isDisjoint(with: step.findings)))
        }
        return changed.map {
            .outdatedStep($0)
        }
    }
}
