package import ClusterModel
import Derivations
import Diagnosis
package import Examination
import Localization
import Nodes
import RuleFormat

/// The actions that the operator has confirmed, and the state of the cluster at that time.
package struct Consent {
    package let shown: Examination
    private let actions: [(action: Action, node: NodeName)]
    /// The plan of the actions, if it was made from `shown`.
    private var plan: RepairPlan?

    package init(to actions: [(action: Action, node: NodeName)] = [], in shown: Examination) {
        self.actions = actions
        self.shown = shown
    }

    package init(to plan: RepairPlan, in shown: Examination) {
        self.init(to: plan.steps.map { ($0.action, $0.node) }, in: shown)
        self.plan = plan
    }

    /// Describes a change since `shown` that invalidates the consent; nil if the actions may still run.
    package func change(in now: Examination) -> String? {
        if ClusterIdentity(shown).isReplaced(in: now) {
            return now.language.localized("Different servers are now running at these addresses.")
        }
        return newDanger(in: now) ?? plan.flatMap { change(of: $0, in: now) }
    }

    private func newDanger(in now: Examination) -> String? {
        let language = now.language
        var old = Gate(shown)
        var new = Gate(now)
        for (action, node) in actions where action != .saveCopy {
            if let id = shown.member(node)?.id, now.member(node)?.id != id {
                return language.localized("\(node) has stopped responding or has been replaced.")
            }
            let before = old.evaluate(action, on: node)
            let after = new.evaluate(action, on: node)
            if after.refusal != nil && before.refusal == nil || after.risk > before.risk { return after.warning }
            for copy in after.endangered {
                guard let seen = before.endangered.first(where: { $0.node == copy.node }), seen.place == copy.place
                else { return after.warning }
                let currentKeys = copy.keys ?? 0
                let confirmedKeys = seen.keys ?? 0
                if copy.process?.writes != seen.process?.writes || currentKeys > confirmedKeys {
                    return language.localized(
                        "\(copy.node) has accepted new writes, which would be lost. Stop its clients first."
                    )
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
    private func change(of plan: RepairPlan, in now: Examination) -> String? {
        let fresh: RepairPlan
        do {
            fresh =
                try plan.maintenance?.plan(in: now)
                ?? RepairPlanner.plan(
                    now,
                    only: plan.selection,
                    lost: plan.lost?.names,
                    promoting: plan.lost?.promoted
                )
        } catch {
            return "\(error)"
        }
        let open = Set(now.diagnosis.findings.map(\.id))
        let changed = plan.steps.first { step in
            fresh.step(like: step).map { $0.risk > step.risk }
                ?? (step.risk > .safe && (step.isRequested || !open.isDisjoint(with: step.findings)))
        }
        return changed.map {
            now.language.localized(
                "The step \($0.run.prefix(6).shown) on \($0.node) no longer matches the current state."
            )
        }
    }
}
