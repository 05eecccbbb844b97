import ClusterModel
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Resolves an open slot whose migration peer is gone.
///
/// The node that took over from the lost side has the keys that had moved, and the move is finished with it: closing
/// the slot would hide them. Where no other master has a key of it, the slot is closed.
struct CloseOrphanedSlot: Procedure {
    static let name = "close-orphaned-slot"
    static let stage = RepairStage.keys
    static let columns: [[String]] = [["node", "slot"]]

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard let node = examination.member(finding.row["node"]?.text), node.nodes?.myself?.isMaster == true,
            let slot = finding.row["slot"]?.integer.map(Int.init),
            let half = node.nodes?.myself?.openSlots.first(where: { $0.slot == slot })
        else { return ProcedureResult() }
        let covered = examination.masters.reduce(SlotSet()) { $0.union($1.nodes?.myself?.slots ?? SlotSet()) }
        guard covered.count == HashSlot.count else {
            return ProcedureResult(advice: [
                "slot \(slot): \(half.peer.short) is gone and nobody serves its slots. Start it again with its data; it may "
                    + "hold keys of this slot."
            ])
        }
        let owner = examination.masters.first { $0.nodes?.myself?.slots.contains(slot) == true }
        let others = examination.masters.filter { $0.name != owner?.name }
        // Opening the slot shows the keys that a server hides.
        let holders = others.map {
            ($0, examination.hidesKeys($0.name, of: slot) ? 1 : examination.keys(in: slot, at: $0.name) ?? 0)
        }
        .filter { $1 > 0 }
        if let owner, let holder = holders.max(by: { ($0.1, $1.0.name) < ($1.1, $0.0.name) })?.0,
            [owner.name, holder.name].contains(node.name)
        {
            return FinishMove.steps(slot, from: owner, to: holder, finding, examination)
        }
        var step = RepairStep(
            finding,
            on: node.name,
            "close the slot; no live master but its owner holds keys of it",
            .closeSlot(slot)
        )
        if half.direction == .migrating, node.nodes?[half.peer] != nil {
            step.loses = finding.rule.language.either(
                "keys that had moved to the lost node stay unreachable until it returns",
                "已迁移到丢失节点上的键，在它回来之前无法访问"
            )
        }
        let holding = owner?.name == node.name ? others : [node]
        step.guards =
            [Condition(node.name, .slotOpen(slot))] + holding.map { Condition($0.name, .keysInSlot(slot, 0)) }
        step.checks = [Condition(node.name, .slotClosed(slot))]
        return ProcedureResult(steps: [step])
    }
}
