import Diagnosis
import Examination
import Gate
package import RuleFormat

/// Assigns every master an equal share of the slots, empty masters included, as `rcdoctor rebalance` does.
struct RebalanceSlots: Procedure {
    static let name = "share-slots"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [[]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        do {
            let steps = try RebalancePlanner(RebalanceRequest(), for: finding, in: examination).steps()
            // Rebalancing is always a choice, whichever finding asks for it.
            return ProcedureResult(options: steps.isEmpty ? [] : [RepairOption(steps: steps)])
        } catch {
            return ProcedureResult(advice: error.refusals.map { $0.text(in: examination.language) })
        }
    }
}

extension Rule {
    /// Whether the rule's repair may be a rebalance, whose plan needs `Examination.slotSizes`.
    package var mayRebalance: Bool {
        fixes.contains { fix in
            guard case .procedure(let name, _, _) = fix else { return false }
            return [RebalanceSlots.name, UseEmptyMaster.name].contains(name)
        }
    }
}
