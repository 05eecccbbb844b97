import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Closes slots that are open on one side only if no key has moved; otherwise finishes their migration.
struct CloseOpenSlot: Procedure {
    static let name = "close-open-slot"
    static let stage = RepairStage.keys
    /// All slots of a finding are open in one direction, towards one peer.
    static let columns: [[String]] = [["node", "slots"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        let named = finding.slots
        guard let node = deployment.running(finding.row["node"]?.nodeName), let own = node.view?.myself,
            case let halves = own.openSlots.filter({ named.contains($0.slot) }), let half = halves.first
        else { return ProcedureResult() }
        let isImporting = half.direction == .importing
        let peer = deployment.master(of: half.peer)
        let importer = isImporting ? node : peer
        let others = deployment.masters.filter { $0.name != node.name }
        let foreign = others.reduce(SlotSet()) { $0.union($1.slots) }
        var stray = SlotSet()
        var started = SlotSet()
        var unmoved = SlotSet()
        var left = SlotSet()
        var unknown = SlotSet()
        for slot in halves.map(\.slot) {
            let keys = importer.flatMap { deployment.keyCount(in: slot, at: $0.name) }
            if !isImporting, foreign.contains(slot), !own.slots.contains(slot) {
                // Another node owns the slot now; only the marker is left, possibly with some keys.
                if deployment.keyCount(in: slot, at: node.name) == 0 { left.insert(slot) } else { stray.insert(slot) }
            } else if keys == 0 {
                unmoved.insert(slot)
            } else if keys != nil || !isImporting && peer.map({ deployment.hidesKeys($0.name, of: slot) }) == true {
                // Keys that were moved already sit on the importing side; closing would make them unreachable.
                if isImporting { stray.insert(slot) } else { started.insert(slot) }
            } else {
                unknown.insert(slot)
            }
        }
        var result = ProcedureResult()
        if let importer, !unmoved.isEmpty {
            var step = Self.close(unmoved, at: node, emptyAt: [importer], why: "no key was migrated", for: finding)
            step.undo = Undo(.openSlots(unmoved, isImporting: isImporting, peer: half.peer))
            result.steps.append(step)
        }
        if !left.isEmpty {
            result.steps.append(
                Self.close(left, at: node, emptyAt: [node], why: "the owner has all of its keys", for: finding)
            )
        }
        result += MigrateStrayKeys.steps(stray, at: node, for: finding, in: examination)
        if let peer { result += FinishMigration.steps(started, from: node, to: peer, for: finding, in: examination) }
        if !unknown.isEmpty {
            result.advice.append(
                "\(importer?.name.text ?? half.peer.text) can't be queried and may hold keys in \(unknown.named). "
                    + "Closing a slot would make such keys unreachable. Recover the node, then run rcdoctor fix again."
            )
        }
        return result
    }

    /// - Parameter empty: nodes that must still hold no key of these slots.
    static func close(
        _ slots: SlotSet,
        at node: Server,
        emptyAt empty: [Server],
        why: String,
        for finding: Finding
    ) -> RepairStep {
        var step = RepairStep(
            finding,
            on: node.name,
            title: "close the slot, because \(why)",
            action: .closeSlots(slots)
        )
        step.guards =
            [Condition(node.name, kind: .slotOpen(slots))]
            + empty.map { Condition($0.name, kind: .keysInSlot(slots, 0)) }
        step.verification.checks = [Condition(node.name, kind: .slotClosed(slots))]
        return step
    }
}
