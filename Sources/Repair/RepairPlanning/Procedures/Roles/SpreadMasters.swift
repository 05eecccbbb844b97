import ClusterModel
import Diagnosis
import Examination
import Facts
import RuleFormat
import Rules
import Samples

/// Spreads the masters evenly over the hosts, so that no host has the majority.
struct SpreadMasters: Procedure {
    static let name = "failover-elsewhere"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [["node", "owners"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let named = examination.member(finding.row["node"]?.nodeName) else { return ProcedureResult() }
        let host = examination.host(of: named)
        let owners = examination.mastersWithSlots
        let expectedOwners = finding.row["owners"]?.integer ?? 0
        // The count of masters would be wrong, and a failover needs their votes.
        guard owners.count >= expectedOwners else {
            return ProcedureResult(advice: ["Recover the unresponsive masters, then run rcdoctor fix again."])
        }
        let here = owners.filter { examination.host(of: $0) == host }
        // The most masters that a host may have so that the others are a majority without it.
        let most = owners.count - (owners.count / 2 + 1)
        let hosts = Set(examination.clusterMembers.map(examination.host)).count
        guard hosts * most >= owners.count else {
            return ProcedureResult(advice: [
                "The masters run on too few hosts to keep a majority when one host fails. Start replicas of "
                    + "\(here.map(\.name).joined(separator: ", ")) on another host, then run rcdoctor fix again."
            ])
        }
        do {
            let planner = try HandoverPlanner(examination, origin: .rule(id: finding.rule.id), finding: finding.id)
            try PlanningError.requireNone(of: planner.state.obstacles)
            let steps = planner.spread()
            let advice = steps.isEmpty ? examination.notesOnMastersHeldBack(in: examination.language) : []
            return ProcedureResult(steps: steps, advice: advice)
        } catch {
            return ProcedureResult(advice: [error.text(in: examination.language)])
        }
    }
}
