import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Closes a slot that is open on one side only if no key has moved; otherwise finishes the migration.
struct CloseOpenSlot: Procedure {
    static let name = "close-open-slot"
    static let stage = RepairStage.keys
    static let columns: [[String]] = [["node", "slot"]]

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard let name = finding.row["node"]?.text, let slot = finding.row["slot"]?.integer.map(Int.init),
            let node = examination.sample.nodes.first(where: { $0.name == name }),
            let half = node.nodes?.myself?.openSlots.first(where: { $0.slot == slot })
        else { return ProcedureResult() }
        let owner = examination.masters.first { $0.nodes?.myself?.slots.contains(slot) == true }
        if half.direction == .migrating, let owner, owner.name != name {
            return leftOpen(finding, examination, node, slot, owner)
        }
        let peer = examination.master(of: half.peer)
        let importer = half.direction == .importing ? name : peer?.name
        let keys = importer.flatMap { examination.keys(in: slot, at: $0) }
        // Keys that were moved already sit on the importing side; closing would make them unreachable.
        if half.direction == .importing, keys ?? 0 > 0 {
            return MigrateStrayKeys().plan(finding, examination)
        }
        if half.direction == .migrating, let peer, keys ?? 0 > 0 || examination.hidesKeys(peer.name, of: slot) {
            return FinishMove.steps(slot, from: node, to: peer, finding, examination)
        }
        guard let importer, keys != nil else {
            return ProcedureResult(advice: [Self.unknown(slot, importer ?? half.peer.text)])
        }
        var step = RepairStep(finding, on: name, "close the slot; no key was moved", .closeSlot(slot))
        step.guards = [.init(name, .slotOpen(slot)), .init(importer, .keysInSlot(slot, 0))]
        step.checks = [.init(name, .slotClosed(slot))]
        step.undo = .openSlot(slot, isImporting: half.direction == .importing, peer: half.peer)
        return ProcedureResult(steps: [step])
    }

    /// Another node owns the slot now; only the marker is left, possibly with some keys.
    private func leftOpen(
        _ finding: Finding,
        _ examination: Examination,
        _ node: NodeSample,
        _ slot: Int,
        _ owner: NodeSample
    ) -> ProcedureResult {
        guard examination.keys(in: slot, at: node.name) == 0 else {
            return MigrateStrayKeys().plan(finding, examination)
        }
        var step = RepairStep(
            finding,
            on: node.name,
            "close the slot; it is \(owner.name)'s, with all its keys",
            .closeSlot(slot)
        )
        step.guards = [.init(node.name, .slotOpen(slot)), .init(node.name, .keysInSlot(slot, 0))]
        step.checks = [.init(node.name, .slotClosed(slot))]
        return ProcedureResult(steps: [step])
    }

    private static func unknown(_ slot: Int, _ importer: String) -> String {
        "slot \(slot): \(importer) could not be asked whether it holds keys of it. Bring it back, then run rcdoctor fix "
            + "again: closing the slot would hide the keys that it holds."
    }
}
