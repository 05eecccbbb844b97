import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Finishes an interrupted slot migration: opens the half that is missing, moves the keys that are left, and hands the
/// slot over.
///
/// Rolls forward, since rolling back would temporarily hide the keys already moved.
struct FinishMove: Procedure {
    static let name = "finish-move"
    static let stage = RepairStage.keys
    static let columns: [[String]] = [["node", "peer", "slot"]]

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard let source = examination.member(finding.row["node"]?.text),
            let target = examination.member(finding.row["peer"]?.text),
            let slot = finding.row["slot"]?.integer.map(Int.init)
        else { return ProcedureResult() }
        return Self.steps(slot, from: source, to: target, finding, examination)
    }

    static func steps(
        _ slot: Int,
        from source: NodeSample,
        to target: NodeSample,
        _ finding: Finding,
        _ examination: Examination
    ) -> ProcedureResult {
        if let objection = examination.partialView { return ProcedureResult(advice: ["slot \(slot): \(objection)"]) }
        guard source.nodes?.myself?.slots.contains(slot) == true, target.nodes?.myself?.isMaster == true,
            let move = examination.move(.slots, SlotSet(range: slot...slot), from: source, to: target)
        else {
            return ProcedureResult(advice: [
                "slot \(slot): \(source.name) does not own it, or \(target.name) is not a master, so there is no move to finish."
            ])
        }
        // A target that can't take the keys, and has none yet, is left out of it.
        if examination.keys(in: slot, at: target.name) == 0,
            let refusal = Gate(examination).judge(.move(move), on: source.name).refusal
        {
            return ProcedureResult(
                steps: [source, target].map { node in
                    var step = RepairStep(finding, on: node.name, "call the move off: \(refusal)", .closeSlot(slot))
                    step.checks = [Condition(node.name, .slotClosed(slot))]
                    return step
                }
            )
        }
        return ProcedureResult(steps: [
            examination.moveStep(finding, "finish the move: the keys that are left, then the slot", move)
        ])
    }
}
