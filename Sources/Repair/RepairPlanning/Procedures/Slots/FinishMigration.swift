import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Finishes an interrupted slot migration: sets the missing IMPORTING or MIGRATING state, migrates the remaining keys,
/// and assigns the slot to the target.
///
/// Rolls forward, since rolling back would temporarily hide the keys already moved.
struct FinishMigration: Procedure {
    static let name = "finish-move"
    static let stage = RepairStage.keys
    static let columns: [[String]] = [["node", "peer", "slots"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let source = examination.deployment.running(finding.row["node"]?.nodeName),
            let target = examination.deployment.running(finding.row["peer"]?.nodeName)
        else { return ProcedureResult() }
        return Self.steps(finding.slots, from: source, to: target, for: finding, in: examination)
    }

    static func steps(
        _ slots: SlotSet,
        from source: Server,
        to target: Server,
        for finding: Finding,
        in examination: Examination
    ) -> ProcedureResult {
        let deployment = examination.deployment
        if slots.isEmpty { return ProcedureResult() }
        if let objection = deployment.partialViewReason {
            return ProcedureResult(advice: ["\(slots.named): \(objection.text(in: examination.language))"])
        }
        let isMaster = target.view?.myself?.isMaster == true
        let movable = isMaster ? slots.intersection(source.slots) : SlotSet()
        var result = ProcedureResult()
        if movable != slots {
            result.advice.append(
                "The migration of \(slots.subtracting(movable).named) can't be finished, because \(source.name) "
                    + "is not the owner or \(target.name) is not a master."
            )
        }
        guard !movable.isEmpty, let move = deployment.move(.slots, slots: movable, from: source, to: target) else {
            return result
        }
        // If the target can't accept the keys, abort the migration of the slots in which no key has moved yet.
        let unstarted = SlotSet(slots: movable.filter { deployment.keyCount(in: $0, at: target.name) == 0 })
        if !unstarted.isEmpty, let refusal = Gate(examination).evaluate(.move(move), on: source.name).refusal {
            result.steps = [source, target].map { node in
                var step = RepairStep(
                    finding,
                    on: node.name,
                    title: "abort the migration: \(refusal.text(in: examination.language))",
                    action: .closeSlots(unstarted)
                )
                step.verification.checks = [Condition(node.name, kind: .slotClosed(unstarted))]
                return step
            }
            // The remaining slots are planned again once these are closed.
            return result
        }
        result.steps.append(
            deployment.moveStep(
                finding,
                title: "finish the migration: move the remaining keys, then reassign the slot",
                move: move
            )
        )
        return result
    }
}
