import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import RuleFormat
import Rules

/// Settles who owns slots that two masters claim, or that some nodes assign to another node.
///
/// The master with the higher config epoch wins, unless only its rival holds keys, in which case the rival gets a new
/// epoch. The loser's keys are migrated to the winner before the loser releases the slots.
struct ResolveSlotOwnership: Procedure {
    static let name = "settle-owners"
    static let stage = RepairStage.owners
    static let columns: [[String]] = [["node", "other", "slots"], ["observer", "owner", "slots"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let slots = finding.row["slots"]?.text.flatMap({ SlotSet(text: $0) }) else { return ProcedureResult() }
        // An isolated node that claims some slots is rejoined or cleared by `ClearForeignNode`.
        let views = finding.nodes.compactMap { deployment.running($0)?.view }
        if views.contains(where: { $0.nodes.count == 1 && $0.myself?.slots != .all }) { return ProcedureResult() }
        if let objection = deployment.partialViewReason {
            return ProcedureResult(advice: [
                "Slots \(slots.shortened) can't be repaired yet. \(objection.text(in: examination.language))"
            ])
        }
        if let owner = deployment.running(finding.row["owner"]?.nodeName) {
            return agree(finding, in: examination, slots: slots, owner: owner)
        }
        guard let node = deployment.running(finding.row["node"]?.nodeName),
            let other = deployment.running(finding.row["other"]?.nodeName)
        else { return ProcedureResult() }
        return resolveConflict(finding, in: examination, slots: slots, node: node, other: other)
    }

    /// Makes all nodes agree on the owner.
    private func agree(
        _ finding: Finding,
        in examination: Examination,
        slots: SlotSet,
        owner: Server
    ) -> ProcedureResult {
        let deployment = examination.deployment
        guard let id = owner.id else { return ProcedureResult() }
        var steps = [bump(finding, on: owner)]
        if let observer = deployment.running(finding.row["observer"]?.nodeName),
            observer.isClusterMaster,
            observer.name != owner.name
        {
            let held = SlotSet(
                slots.filter { (deployment.keyCount(in: $0, at: observer.name) ?? 0) > 0 }.map { $0...$0 }
            )
            if !held.isEmpty, let move = deployment.move(.keys, slots: held, from: observer, to: owner) {
                var step = deployment.moveStep(
                    finding,
                    title: "migrate the keys in these slots to \(owner.name)",
                    move: move
                )
                step.verification.checks = [Condition(observer.name, kind: .keysInSlot(SlotSet(slots: held), 0))]
                steps.append(step)
            }
            for slot in slots {
                var step = RepairStep(
                    finding,
                    on: observer.name,
                    title: "record \(owner.name) as the owner of the slot",
                    action: .assignSlot(slot, id),
                    risk: .disruptive
                )
                step.guards = [
                    Condition(observer.name, kind: .keysInSlot(SlotSet(range: slot...slot), 0)),
                    Condition(owner.name, kind: .slotsBelong(SlotSet(range: slot...slot), to: id)),
                ]
                steps.append(step)
            }
        }
        if var last = steps.popLast() {
            last.verification.checks = deployment.clusterMembers.map {
                Condition($0.name, kind: .slotsBelong(slots, to: id))
            }
            last.verification.timeout = .seconds(20)
            steps.append(last)
        }
        return ProcedureResult(steps: steps)
    }

    private func resolveConflict(
        _ finding: Finding,
        in examination: Examination,
        slots: SlotSet,
        node: Server,
        other: Server
    ) -> ProcedureResult {
        let deployment = examination.deployment
        let epochs = (node.view?.myself?.configEpoch ?? 0, other.view?.myself?.configEpoch ?? 0)
        var (winner, loser) = epochs.0 > epochs.1 ? (node, other) : (other, node)
        // A node that the cluster has removed still lists the members, and its epoch is irrelevant.
        let removed = [(node, other), (other, node)].first { one, two in
            guard let id = one.id, let otherID = two.id, two.view?[id] == nil, one.view?[otherID] != nil else {
                return false
            }
            return deployment.masters.count { $0.view?[id] == nil } > 1
        }
        if let removed { (loser, winner) = removed }
        let held = (keys(of: slots, at: winner, in: examination), keys(of: slots, at: loser, in: examination))
        guard let winning = removed == nil ? held.0 : 1, let losing = removed == nil ? held.1 : 1 else {
            return ProcedureResult(advice: [
                "The keys in slots \(slots.shortened) could not be counted on \(node.name) and \(other.name)."
            ])
        }
        var result = ProcedureResult()
        if losing > 0, winning == 0 {
            swap(&winner, &loser)
            result.steps.append(bump(finding, on: winner))
        }
        if let move = deployment.move(.keys, slots: slots, from: loser, to: winner), let id = winner.id {
            var step = deployment.moveStep(
                finding,
                title: "migrate the keys to \(winner.name), then release the slots",
                move: move
            )
            // Only nodes that know the winner can confirm the result; the rivals may not know each other.
            let observers = deployment.clusterMembers.filter { $0.view?[id] != nil }
            step.verification.checks = observers.map { Condition($0.name, kind: .slotsBelong(slots, to: id)) }
            result.steps.append(step)
        }
        return result
    }

    private func keys(of slots: SlotSet, at node: Server, in examination: Examination) -> Int? {
        var sum = 0
        for slot in slots {
            guard let keys = examination.deployment.keyCount(in: slot, at: node.name) else {
                // A node with an empty keyspace has no keys in these slots.
                if node.isEmpty { return 0 }
                return nil
            }
            sum += keys
        }
        return sum
    }

    private func bump(_ finding: Finding, on node: Server) -> RepairStep {
        let step = RepairStep(
            finding,
            on: node.name,
            title: "raise the config epoch so that all nodes accept this node's slot claims",
            action: .bumpEpoch,
            risk: .disruptive
        )
        return step
    }
}
