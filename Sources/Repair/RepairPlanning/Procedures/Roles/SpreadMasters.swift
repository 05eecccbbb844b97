import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import RuleFormat
import Rules

/// Spreads the masters evenly over the hosts, so that no host has the majority.
struct SpreadMasters: Procedure {
    static let name = "failover-elsewhere"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [["node", "owners"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let named = deployment.running(finding.row["node"]?.nodeName) else { return ProcedureResult() }
        let host = deployment.host(of: named)
        let owners = deployment.mastersWithSlots
        let expectedOwners = finding.row["owners"]?.integer ?? 0
        // The count of masters would be wrong, and a failover needs their votes.
        guard owners.count >= expectedOwners else {
            return ProcedureResult(advice: ["Recover the unresponsive masters, then run rcdoctor fix again."])
        }
        let here = owners.filter { deployment.host(of: $0) == host }
        // The most masters that a host may have so that the others are a majority without it.
        let most = owners.count - (owners.count / 2 + 1)
        let hosts = Set(deployment.clusterMembers.map(deployment.host)).count
        guard hosts * most >= owners.count else {
            return ProcedureResult(advice: [
                "The masters run on too few hosts to keep a majority when one host fails. Start replicas of "
                    + "\(here.map(\.name).joined(separator: ", ")) on another host, then run rcdoctor fix again."
            ])
        }
        do {
            let planner = HandoverPlanner(examination, origin: .rule(id: finding.rule.id), finding: finding.id)
            try PlanningError.requireNone(of: planner.successors.gate.obstaclesToPlannedWork)
            let steps = planner.spread()
            let advice = steps.isEmpty ? examination.notesOnMastersHeldBack(in: examination.language) : []
            return ProcedureResult(steps: steps, advice: advice)
        } catch {
            return ProcedureResult(advice: [error.text(in: examination.language)])
        }
    }
}
