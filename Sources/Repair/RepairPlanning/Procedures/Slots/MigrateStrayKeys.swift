import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Moves keys from a node that doesn't own their slot to the owner.
///
/// Never overwrites the owner's key: an identical stray copy is deleted; if they differ, both are kept.
struct MigrateStrayKeys: Procedure {
    static let name = "migrate-stray-keys"
    static let stage = RepairStage.keys
    static let columns: [[String]] = [["node", "slots"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName),
            let slots = slots(finding, node: node, in: examination)
        else { return ProcedureResult() }
        return Self.steps(slots, at: node, for: finding, in: examination)
    }

    static func steps(_ slots: SlotSet, at node: Server, for finding: Finding, in examination: Examination)
        -> ProcedureResult
    {
        let deployment = examination.deployment
        if slots.isEmpty { return ProcedureResult() }
        if let objection = deployment.partialViewReason {
            return ProcedureResult(advice: [
                "Slots \(slots) can't be repaired yet. \(objection.text(in: examination.language))"
            ])
        }
        var result = ProcedureResult()
        var left = slots
        for owner in deployment.masters where owner.name != node.name {
            let shared = owner.view?.myself?.slots.intersection(slots) ?? SlotSet()
            if shared.isEmpty { continue }
            left = left.subtracting(shared)
            guard let move = deployment.move(.keys, slots: shared, from: node, to: owner) else { continue }
            var step = deployment.moveStep(
                finding,
                title: "move the keys to the master that owns their slots, then clear the migration state",
                move: move
            )
            // Hidden keys are looked for in all slots; the rescan shows whether any are left.
            if shared.count <= RebalanceSteps.slotsPerStep {
                step.verification.checks.append(Condition(node.name, kind: .keysInSlot(shared, 0)))
            }
            result.steps.append(step)
        }
        if !left.isEmpty { result.advice.append("Slots \(left) have no owner. Assign them first.") }
        return result
    }

    /// The slots with stray keys, from the finding or, if the finding names a wider range, from the node's key counts.
    private func slots(_ finding: Finding, node: Server, in examination: Examination) -> SlotSet? {
        let deployment = examination.deployment
        guard let named = finding.row["slots"]?.text.flatMap({ SlotSet(text: $0) }) else { return nil }
        let own = node.slots
        let counted = deployment.scan.slotKeys.filter { $0.node == node.name && $0.keys > 0 }.map(\.slot)
        var slots = SlotSet()
        for slot in counted where named.contains(slot) && !own.contains(slot) { slots.insert(slot) }
        let isHidden = named.contains { deployment.hidesKeys(node.name, of: $0) }
        guard isHidden else { return slots.isEmpty ? named.subtracting(own) : slots }
        // A slot that is still open is finished by its own repair.
        let open = deployment.masters.flatMap { $0.view?.myself?.openSlots ?? [] }
        return named.subtracting(own).subtracting(SlotSet(open.map { $0.slot...$0.slot }))
    }
}
