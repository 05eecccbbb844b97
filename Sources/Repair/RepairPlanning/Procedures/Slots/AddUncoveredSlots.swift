import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import RuleFormat
import Rules

/// Assigns unowned slots to the master that the evidence points to.
///
/// Refuses on a partial view: an unreachable master may own the slots, and two owners are worse than none.
struct AddUncoveredSlots: Procedure {
    static let name = "add-uncovered-slots"
    static let stage = RepairStage.owners
    static let columns: [[String]] = [["slots"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        let gaps = deployment.scan.slotGaps
        let unseen = deployment.unseenMasters
        guard unseen.isEmpty else {
            return ProcedureResult(advice: [
                "\(unseen.joined(separator: ", ")) can't be queried and may own slots "
                    + "\(finding.slots.shortened). Recover or remove each unavailable master, then run rcdoctor fix "
                    + "again."
            ])
        }
        var result = ProcedureResult()
        for (owner, gaps) in Dictionary(grouping: gaps, by: \.owner).sorted(by: { $0.key < $1.key }) {
            if let node = deployment.running(owner) { result += give(gaps, to: node, for: finding, in: examination) }
        }
        // The cluster is down until every slot has an owner, so keys are migrated afterwards.
        let claims = result.steps.filter { $0.move == nil }.checkedTogether()
        result.steps = claims + result.steps.filter { $0.move != nil }
        return result
    }

    private func give(_ gaps: [ScanRecord.SlotGap], to node: Server, for finding: Finding, in examination: Examination)
        -> ProcedureResult
    {
        let deployment = examination.deployment
        guard let id = node.id else { return ProcedureResult() }
        let owner = node.name
        let slotCount = node.view?.myself?.slots.count ?? 0
        // Isolated nodes would each claim some slots without learning of each other. A node that has lost its
        // nodes.conf looks like a single-node cluster, but claims only the slots of its keys.
        let ownsMostSlots = slotCount > HashSlot.count * 2 / 3
        let isComplete = deployment.namesWithClusterView.count == 1 && ownsMostSlots
        let nodeCount = node.view?.nodes.count ?? 0
        guard nodeCount > 1 || isComplete else {
            guard RejoinNodes(finding, examination: examination).stepsForAll().isEmpty else { return ProcedureResult() }
            let step = RepairStep(
                finding,
                on: owner,
                title: "assign the slots to the only node",
                action: .addSlots(SlotSet(gaps.map(\.slots))),
                risk: .disruptive
            )
            let title = finding.rule.language.localized("make \(owner) a single-node cluster with all slots")
            return ProcedureResult(
                options: deployment.namesWithClusterView.count == 1 ? [RepairOption(title: title, steps: [step])] : [],
                advice: [
                    "\(owner) knows no other node, so rcdoctor will not assign slots to it. If the nodes of a "
                        + "cluster have lost their nodes.conf, specify all of them as targets."
                ]
            )
        }
        // This many slots are not lost by accident: their owner may still be running with the keys.
        let masters = max(1, deployment.masters.count)
        let shares = gaps.filter { $0.slots.count * 2 * masters >= HashSlot.count && !$0.ownerHasKeys }
        let advice = shares.map { gap in
            "Slots \(SlotSet(range: gap.slots)) may belong to a master that was removed from the cluster. If "
                + "that master is still running, pass its address to rcdoctor, because reassigning the slots would "
                + "make it delete their keys. If it is permanently lost, run CLUSTER ADDSLOTSRANGE on another master."
        }
        let slots = SlotSet(gaps.map(\.slots)).subtracting(SlotSet(shares.map(\.slots)))
        if slots.isEmpty { return ProcedureResult(advice: advice) }
        let reasons = Set(gaps.map { reason($0.reason) }).sorted().joined(separator: " and ")
        var step = RepairStep(
            finding,
            on: owner,
            title: "assign the slots to this master, which \(reasons)",
            action: .addSlots(slots),
            risk: .disruptive
        )
        // Nodes that still list an old owner learn the new one later.
        let views = deployment.queried.filter { node in
            node.isExamined
                && node.view?.nodes.allSatisfy { $0.slots.intersection(slots).isEmpty } == true
        }.map(\.name)
        step.guards = views.map { Condition($0, kind: .slotsBelong(slots, to: nil)) }
        step.verification.checks = views.map { Condition($0, kind: .slotsBelong(slots, to: id)) }
        step.verification.timeout = .seconds(20)
        step.undo = Undo(.deleteSlots(slots), on: views)
        return ProcedureResult(steps: [step] + gather(slots, at: node, for: finding, in: examination), advice: advice)
    }

    /// Keys of these slots at other masters are moved to the new owner.
    private func gather(
        _ slots: SlotSet,
        at owner: Server,
        for finding: Finding,
        in examination: Examination
    ) -> [RepairStep] {
        let deployment = examination.deployment
        return holders(of: slots, besides: owner.name, in: examination).compactMap { name in
            guard let holder = deployment.running(name) else { return nil }
            let held = deployment.scan.slotKeys.filter { $0.node == name && $0.keys > 0 && slots.contains($0.slot) }
            let set = SlotSet(held.map { $0.slot...$0.slot })
            return deployment.move(.keys, slots: set, from: holder, to: owner).map {
                deployment.moveStep(finding, title: "migrate the keys in these slots to \(owner.name)", move: $0)
            }
        }
    }

    private func holders(of slots: SlotSet, besides owner: NodeName, in examination: Examination) -> [NodeName] {
        let holding = examination.deployment.scan.slotKeys.filter {
            slots.contains($0.slot) && $0.keys > 0 && $0.node != owner
        }
        return Set(holding.map(\.node)).sorted()
    }

    private func reason(_ evidence: SlotOwnerEvidence) -> String {
        switch evidence {
        case .keys: "holds their keys"
        case .hiddenKeys: "probably holds their keys"
        case .neighbours: "owns the slots before and after them"
        case .oneNeighbour: "owns adjacent slots"
        case .fewestSlots: "has the fewest slots"
        }
    }
}
