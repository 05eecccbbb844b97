import ClusterModel
import Deployment
import Diagnosis
import Examination
import Localization
import Rules

/// Assigns slots to nodes that know each other but own no slots.
///
/// Empty nodes get the layout of a new cluster, and keep their roles if any is a replica. Otherwise each slot goes to
/// the master with its keys, and an empty slot to the owner of the preceding slot.
struct DivideSlots: Procedure {
    static let name = "divide-slots"
    static let stage = RepairStage.owners
    static let columns: [[String]] = [[]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        let members = deployment.clusterMembers
        let masters = deployment.masters
        let lines = members.flatMap { $0.view?.nodes ?? [] }
        guard lines.allSatisfy(\.slots.isEmpty) else { return ProcedureResult() }
        if let silent = lines.first(where: { deployment.name(of: $0.id) == nil }) {
            let name = silent.endpoint?.description ?? silent.id.short
            return ProcedureResult(advice: [
                finding.rule.language.localized(
                    """
                    \(name) does not respond, and may have slots or keys. Bring it back online, then run rcdoctor fix \
                    again.
                    """
                )
            ])
        }
        guard members.allSatisfy({ $0.isEmpty }) else {
            let steps = sharesByKeys(in: examination).map { node, slots in
                FormCluster.assign(
                    slots,
                    to: node,
                    title: "assign the slots to this master, which holds their keys",
                    for: finding
                )
            }
            return ProcedureResult(steps: steps.checked(by: members.map { Condition($0.name, kind: .stateOK) }))
        }
        let layout = ClusterLayout(
            masters.map(\.endpoint),
            masterCount: masters.count < members.count ? masters.count : nil
        )
        return ProcedureResult(steps: FormCluster.steps(for: layout, of: members, finding: finding, in: examination))
    }

    /// Empty unless the slot of every key is known.
    private func sharesByKeys(in examination: Examination) -> [(Server, SlotSet)] {
        let masters = examination.deployment.masters.filter { $0.hasKeys }
        let counts = masters.map { $0.counts.filter { $0.value > 0 } }
        guard !counts.contains(where: \.isEmpty) else { return [] }
        let holders = SlotSet.all.map { slot in
            counts.indices.filter { counts[$0][slot] != nil }.max {
                counts[$0][slot, default: 0] < counts[$1][slot, default: 0]
            }
        }
        guard var owner = holders.lazy.compactMap(\.self).first else { return [] }
        var shares = masters.map { _ in SlotSet() }
        for (slot, holder) in holders.enumerated() {
            owner = holder ?? owner
            shares[owner].insert(slot)
        }
        return zip(masters, shares).filter { !$1.isEmpty }
    }
}
