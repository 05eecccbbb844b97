import ClusterModel
import Diagnosis
import Examination
import Localization
import Samples

/// Assigns every master an equal share of the slots, empty masters included, with the fewest migrations.
struct RebalanceSlots: Procedure {
    static let name = "share-slots"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [[]]
    /// Slots per step, so that the repair can stop between steps.
    static let stepSize = 256

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        if let objection = examination.partialViewReason {
            return ProcedureResult(advice: [objection.text(in: examination.language)])
        }
        let masters = examination.masters
        let open = masters.contains { $0.nodes?.myself?.openSlots.isEmpty == false }
        guard !open, masters.count > 1 else {
            return ProcedureResult(
                advice: open ? ["Finish the open slot migrations first, then run rcdoctor fix again."] : []
            )
        }
        let transfers = SlotShares(masters.map { $0.nodes?.myself?.slots ?? SlotSet() }).transfers
        let servers = ClusterState(examination).nodes
        if let transfer = transfers.first(where: { servers[masters[$0.to].name]?.hasStrayKeys(in: $0.slots) == true }) {
            return ProcedureResult(advice: [
                "\(masters[transfer.to].name) holds keys in slots that it does not own. A rebalance would make those "
                    + "keys visible again, although they may be outdated. Migrate or delete them first."
            ])
        }
        var result = ProcedureResult()
        for transfer in transfers {
            let source = masters[transfer.from]
            let target = masters[transfer.to]
            for part in transfer.slots.parts(of: Self.stepSize) {
                guard let move = examination.move(.slots, slots: part, from: source, to: target), let owner = source.id
                else {
                    continue
                }
                let title =
                    "move \(transfer.slots.count.plural("slot")) from \(source.name) to \(target.name) to "
                    + "balance the cluster"
                var step = examination.moveStep(finding, title: title, move: move)
                step.guards = [
                    Condition(source.name, kind: .slotsBelong(part, to: owner)),
                    Condition(target.name, kind: .slotsBelong(part, to: owner)),
                    Condition(target.name, kind: .stateOK),
                ]
                result.steps.append(step)
            }
        }
        // Rebalancing is always a choice, whichever finding asks for it.
        guard result.steps.isEmpty else { return ProcedureResult(options: [RepairOption(steps: result.steps)]) }
        return result
    }
}

/// The transfers that balance the masters' slot counts to within one.
struct SlotShares {
    struct Transfer {
        let from: Int
        let to: Int
        let slots: SlotSet
    }

    private(set) var transfers: [Transfer] = []

    init(_ owned: [SlotSet]) {
        let total = owned.reduce(0) { $0 + $1.count }
        let share = total / owned.count
        let rest = total % owned.count
        // The master with the most slots keeps the extra slot, to save a migration.
        let byCount = owned.indices.sorted { (owned[$1].count, $0) < (owned[$0].count, $1) }
        var wanted = owned.map { _ in share }
        for index in byCount.prefix(rest) { wanted[index] += 1 }
        var surplus = byCount.filter { owned[$0].count > wanted[$0] }
            .map { (index: $0, slots: Array(owned[$0]).suffix(owned[$0].count - wanted[$0])) }
        for recipient in byCount.reversed() where owned[recipient].count < wanted[recipient] {
            var need = wanted[recipient] - owned[recipient].count
            while need > 0, let donor = surplus.first {
                let given = donor.slots.suffix(need)
                var set = SlotSet()
                for slot in given { set.insert(slot) }
                transfers.append(Transfer(from: donor.index, to: recipient, slots: set))
                need -= given.count
                surplus[0].slots = donor.slots.dropLast(given.count)
                if surplus[0].slots.isEmpty { surplus.removeFirst() }
            }
        }
    }
}

extension SlotSet {
    /// Splits into sets of at most this many slots, in order.
    func parts(of size: Int) -> [SlotSet] {
        let slots = Array(self)
        return stride(from: 0, to: slots.count, by: size).map { start in
            var part = SlotSet()
            for slot in slots[start..<Swift.min(start + size, slots.count)] { part.insert(slot) }
            return part
        }
    }
}
