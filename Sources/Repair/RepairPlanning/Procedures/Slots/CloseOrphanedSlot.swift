import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Localization
import Rules

/// Resolves an open slot whose migration peer is lost.
///
/// The successor of the lost node has the migrated keys, and closing the slot would hide them, so the migration is
/// finished with that successor. If no other master has keys in the slot, the slot is closed.
struct CloseOrphanedSlot: Procedure {
    static let name = "close-orphaned-slot"
    static let stage = RepairStage.keys
    static let columns: [[String]] = [["node", "slots"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let named = finding.slots
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName), let own = node.view?.myself,
            own.isMaster,
            case let halves = own.openSlots.filter({ named.contains($0.slot) }), let half = halves.first
        else { return ProcedureResult() }
        let open = SlotSet(slots: halves.map(\.slot))
        let masters = examination.deployment.masters
        guard masters.reduce(SlotSet(), { $0.union($1.slots) }) == .all else {
            return ProcedureResult(advice: [
                "Node \(half.peer.short) is down, and its slots are not served. Restart it with its data, "
                    + "because it may hold keys in \(open.named)."
            ])
        }
        var result = ProcedureResult()
        for owner in masters {
            var unmoved = open.intersection(owner.slots)
            let others = masters.filter { $0.name != owner.name }
            let byHolder = Dictionary(grouping: unmoved) { Self.holder(of: $0, among: others, in: examination) }
            for holder in others where [owner.name, holder.name].contains(node.name) {
                let started = SlotSet(slots: byHolder[holder.name] ?? [])
                result += FinishMigration.steps(started, from: owner, to: holder, for: finding, in: examination)
                unmoved = unmoved.subtracting(started)
            }
            if unmoved.isEmpty { continue }
            let why = "only its owner is known to hold its keys"
            var step = CloseOpenSlot.close(
                unmoved,
                at: node,
                emptyAt: owner.name == node.name ? others : [node],
                why: why,
                for: finding
            )
            if half.direction == .migrating, node.view?[half.peer] != nil {
                step.impact.warning = finding.rule.language.localized(
                    "keys that were already migrated to the lost node will stay unreachable until it returns"
                )
            }
            result.steps.append(step)
        }
        return result
    }

    /// The master with the most keys of a slot; opening the slot shows the keys that a server hides.
    private static func holder(of slot: Int, among masters: [Server], in examination: Examination) -> NodeName? {
        masters.map {
            (
                $0.name,
                examination.deployment.hidesKeys($0.name, of: slot)
                    ? 1 : examination.deployment.keyCount(in: slot, at: $0.name) ?? 0
            )
        }
        .filter { $1 > 0 }.max { ($0.1, $1.0) < ($1.1, $0.0) }?.0
    }
}
