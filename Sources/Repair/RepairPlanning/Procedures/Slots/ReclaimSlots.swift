import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import RuleFormat
import Rules

/// Makes an owner reclaim slots that it dropped while all other nodes still assign them to it.
///
/// Plans nothing if another node claims any of the slots, because that is an ownership conflict. After a SETSLOT that
/// reached only one side, two nodes may assign the slots to each other; the owner that more nodes report wins.
struct ReclaimSlots: Procedure {
    static let name = "reclaim-slots"
    static let stage = RepairStage.owners
    static let columns: [[String]] = [["keys", "node", "observers", "slots"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let name = finding.row["node"]?.nodeName, let text = finding.row["slots"]?.text,
            let slots = SlotSet(text: text),
            let node = deployment.running(name), let id = node.id
        else { return ProcedureResult() }
        if let objection = deployment.partialViewReason {
            return ProcedureResult(advice: [
                "Slots \(text) can't be repaired yet. \(objection.text(in: examination.language))"
            ])
        }
        let claimants = deployment.queried.filter { node in
            node.id != id && node.view?.myself.map { !$0.slots.intersection(slots).isEmpty } == true
        }
        guard claimants.isEmpty else {
            return ProcedureResult(advice: [
                "Slots \(text) are also claimed by \(claimants.map(\.name).joined(separator: ", ")). Resolve "
                    + "that conflict first."
            ])
        }
        let rival = examination.diagnosis.unfilteredFindings.first { other in
            other.rule.id == finding.rule.id && other.id != finding.id && Self.votes(finding) < Self.votes(other)
                && other.row["slots"]?.text.flatMap { SlotSet(text: $0) }?.intersection(slots).isEmpty == false
        }
        if let winner = rival?.row["node"]?.nodeName {
            return ProcedureResult(advice: [
                "Slots \(text) will be assigned to \(winner), which more nodes list as the owner."
            ])
        }
        // If the node assigns the slots to another node, correct that without ever leaving them unassigned.
        let unowned = (node.view?.nodes ?? []).reduce(slots) { $0.subtracting($1.slots) }
        let title = "claim the slots that the other nodes already attribute to this node"
        var handed: [RepairStep] = []
        var steps: [RepairStep] = []
        var own = slots
        for slot in slots.subtracting(unowned) {
            if let successor = successor(of: slot, from: node, in: examination), let successorID = successor.id {
                handed.append(handOver(slot, to: successor, id: successorID, for: finding, in: examination))
                own.remove(slot)
            } else {
                let step = RepairStep(finding, on: node.name, title: title, action: .assignSlot(slot, id))
                steps.append(step)
            }
        }
        if !unowned.isEmpty {
            var step = RepairStep(finding, on: node.name, title: title, action: .addSlots(unowned))
            step.guards = [Condition(name, kind: .slotsBelong(unowned, to: nil))]
            step.undo = Undo(.deleteSlots(unowned))
            steps.append(step)
        }
        guard var last = steps.popLast() else { return ProcedureResult(steps: handed) }
        last.verification.checks = views(examination).map { Condition($0, kind: .slotsBelong(own, to: id)) }
        last.verification.timeout = .seconds(20)
        return ProcedureResult(steps: handed + steps + [last])
    }

    /// The node that already has all keys of the slot.
    ///
    /// A reshard stopped after the source released the slot and before the target claimed it. If the source reclaimed
    /// the slot, clients would find it empty.
    private func successor(of slot: Int, from node: Server, in examination: Examination) -> Server? {
        let deployment = examination.deployment
        guard let target = node.view?.nodes.first(where: { $0.slots.contains(slot) })?.id,
            let successor = deployment.queried.first(where: { $0.id == target }),
            (deployment.keyCount(in: slot, at: successor.name) ?? 0) > 0,
            (deployment.keyCount(in: slot, at: node.name) ?? 0) == 0
        else { return nil }
        return successor
    }

    private func handOver(
        _ slot: Int,
        to successor: Server,
        id: NodeID,
        for finding: Finding,
        in examination: Examination
    ) -> RepairStep {
        var step = RepairStep(
            finding,
            on: successor.name,
            title: "assign the slot to the node that already holds its keys",
            action: .assignSlot(slot, id)
        )
        step.verification.checks = views(examination).map {
            Condition($0, kind: .slotsBelong(SlotSet(range: slot...slot), to: id))
        }
        step.verification.timeout = .seconds(20)
        return step
    }

    private func views(_ examination: Examination) -> [NodeName] {
        examination.deployment.queried.filter { $0.isExamined }.map(\.name)
    }

    /// Ranks by key count, then by the number of nodes that report this owner, then by name.
    private static func votes(_ finding: Finding) -> (Int64, Int64, String) {
        (
            finding.row["keys"]?.integer ?? 0, finding.row["observers"]?.integer ?? 0, finding.row["node"]?.text ?? ""
        )
    }
}
