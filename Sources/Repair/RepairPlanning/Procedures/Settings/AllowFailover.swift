import Deployment
import Diagnosis
import Examination
import Facts
import Rules

/// Enables failover on a replica, and on its master, which will be a replica after the next failover.
struct AllowFailover: Procedure {
    static let name = "allow-failover"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["replica", "master"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let setting = "cluster-replica-no-failover"
        var result = ProcedureResult()
        for column in ["replica", "master"] {
            guard let node = examination.deployment.running(finding.row[column]?.nodeName), node[setting] == "yes"
            else {
                continue
            }
            var step = RepairStep(finding, on: node, title: "allow automatic failover", set: setting, to: "no")
            step.verification.resolutionTimeout = .seconds(5)
            result.steps += [step, .persist(for: finding, on: node)]
        }
        return result
    }
}
